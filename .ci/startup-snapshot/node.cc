// Node's own main function, but for one flag: it starts from the snapshot beside it.
#include <node.h>
#include <limits.h>
#include <unistd.h>
#include <string>
#include <vector>

int main(int argc, char* argv[]) {
  // Containers of the tests have the folder at another path.
  char program[PATH_MAX] = {};
  if (readlink("/proc/self/exe", program, sizeof program - 1) < 0) return node::Start(argc, argv);
  std::string flag = std::string("--snapshot-blob=") + program + ".snapshot";
  std::vector<char*> arguments(argv, argv + argc + 1);
  arguments.insert(arguments.begin() + 1, flag.data());
  return node::Start(argc + 1, arguments.data());
}
