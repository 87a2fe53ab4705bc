// Preloaded into a process to watch its fsync and fdatasync calls.
// The main thread's calls append the file's path to the file that SYNCS_REPORT names.
// If SYNCS_HOLD is set, each call of another thread creates the file of that name, and waits until it is deleted.
#define _GNU_SOURCE
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static const char *report_path;
static const char *hold_path;

__attribute__((constructor)) static void start(void) {
  report_path = getenv("SYNCS_REPORT");
  hold_path = getenv("SYNCS_HOLD");
}

static void report(int descriptor) {
  char source[64];
  char line[PATH_MAX + 1];
  snprintf(source, sizeof source, "/proc/self/fd/%d", descriptor);
  ssize_t length = readlink(source, line, PATH_MAX);
  if (length < 0) abort();
  line[length] = '\n';
  int output = open(report_path, O_WRONLY | O_APPEND | O_CREAT, 0600);
  if (write(output, line, length + 1) != length + 1) abort();
  close(output);
}

static void hold(void) {
  close(open(hold_path, O_WRONLY | O_CREAT, 0600));
  while (access(hold_path, F_OK) == 0) usleep(1000);
}

static int watch(long call, int descriptor) {
  if (syscall(SYS_gettid) == getpid()) report(descriptor);
  else if (hold_path != NULL) hold();
  return syscall(call, descriptor);
}

int fsync(int descriptor) { return watch(SYS_fsync, descriptor); }
int fdatasync(int descriptor) { return watch(SYS_fdatasync, descriptor); }
