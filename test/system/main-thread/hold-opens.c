// Preloaded into a process to imitate files that hang.
// Opening a path that contains OPENS_MATCH appends one byte to the file that OPENS_HOLD names, and waits until that
// file is deleted. While it does not exist, nothing waits.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static const char *match;
static const char *hold_path;

__attribute__((constructor)) static void start(void) {
  match = getenv("OPENS_MATCH");
  hold_path = getenv("OPENS_HOLD");
}

static void hold(void) {
  int output = syscall(SYS_openat, AT_FDCWD, hold_path, O_WRONLY | O_APPEND);
  if (output < 0) return;
  if (write(output, ".", 1) != 1) abort();
  close(output);
  while (access(hold_path, F_OK) == 0) usleep(10000);
}

int open64(const char *path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, int) : 0;
  va_end(rest);
  if (match != NULL && strstr(path, match) != NULL) hold();
  return syscall(SYS_openat, AT_FDCWD, path, flags, mode);
}
