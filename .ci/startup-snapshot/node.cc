// Node's own main function, but for one flag: it starts from the file that SNAPSHOT names.
#include <node.h>
#include <vector>

int main(int argc, char* argv[]) {
  char flag[] = "--snapshot-blob=" SNAPSHOT;
  std::vector<char*> arguments(argv, argv + argc + 1);
  arguments.insert(arguments.begin() + 1, flag);
  return node::Start(argc + 1, arguments.data());
}
