// Preloaded into the program, this counts its calls in one directory, and fails those that the test has ordered.
// FAULTY_DIRECTORY names the directory, and FAULTY_ORDERS the file that it shares with faulty-disk.ts. Linux, glibc.
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>
#undef fread_unlocked
#undef fwrite_unlocked

// The same orders as in faulty-disk.ts.
enum { OPEN, ACCESS, READ, WRITE, SYNC, RENAME, CALLS };
enum { LOG, STATE, INDEX, LOCK, OTHER, AREAS };
enum { ONCE, SAME_CALLS_FROM_THEN_ON, ALL_FROM_THEN_ON };

static struct {
  int is_armed, call, area, nth, lasts, error, failures, counts[CALLS][AREAS];
  char first_failure[256];
} *orders;
static const char *directory;

#define REAL(name) ({ static void *real; if (!real) real = dlsym(RTLD_NEXT, #name); real; })

__attribute__((constructor)) static void attach(void) {
  directory = getenv("FAULTY_DIRECTORY");
  if (!directory) return;
  int file = open(getenv("FAULTY_ORDERS"), O_RDWR);
  void *shared = mmap(NULL, sizeof *orders, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (shared == MAP_FAILED) abort();
  close(file);
  orders = shared;
}

static int area_of(const char *name) {
  if (!strncmp(name, "/raft", 5)) return LOG;
  if (!strncmp(name, "/lock", 5)) return LOCK;
  if (strstr(name, "finder.db")) return INDEX;
  return strstr(name, ".db") ? STATE : OTHER;
}

static int path_fails(int call, const char *function, const char *path) {
  if (!orders || !orders->is_armed || !path || strncmp(path, directory, strlen(directory))) return 0;
  const char *name = path + strlen(directory);
  if (*name != '/' && *name != '\0') return 0;
  int area = area_of(name), count = __sync_add_and_fetch(&orders->counts[call][area], 1);
  int is_first = call == orders->call && area == orders->area && count == orders->nth;
  int goes_on = orders->lasts == ALL_FROM_THEN_ON || (orders->lasts == SAME_CALLS_FROM_THEN_ON && call == orders->call);
  if (is_first) snprintf(orders->first_failure, sizeof orders->first_failure, "%s .%s", function, name);
  else if (!goes_on || orders->failures == 0) return 0;
  __sync_add_and_fetch(&orders->failures, 1);
  errno = orders->error;
  return 1;
}

static int file_fails(int call, const char *function, int file) {
  if (!orders || !orders->is_armed) return 0;
  char link[32], path[4096];
  int saved = errno;
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  ssize_t length = readlink(link, path, sizeof path - 1);
  errno = saved;
  if (length < 0) return 0;
  path[length] = '\0';
  return path_fails(call, function, path);
}

// Defines `name` under another C name, so that the declarations in the headers do not matter.
#define WRAP(type, name, parameters, arguments, fails, failed) \
  type wrapped_##name parameters __asm__(#name); \
  type wrapped_##name parameters { \
    const char *function = #name; \
    return (fails) ? (failed) : ((type(*) parameters)REAL(name)) arguments; \
  }
#define PATH(call) path_fails(call, function, path)
#define FILE_(call) file_fails(call, function, file)
#define STREAM(call) (stream && file_fails(call, function, fileno(stream)))

WRAP(int, open, (const char *path, int a, int b), (path, a, b), PATH(OPEN), -1)
WRAP(int, open64, (const char *path, int a, int b), (path, a, b), PATH(OPEN), -1)
WRAP(FILE *, fopen64, (const char *path, const char *a), (path, a), PATH(OPEN), NULL)
WRAP(DIR *, opendir, (const char *path), (path), PATH(OPEN), NULL)
WRAP(int, scandir64, (const char *path, void *a, void *b, void *c), (path, a, b, c), PATH(OPEN), -1)
WRAP(int, mkdir, (const char *path, int a), (path, a), PATH(OPEN), -1)

WRAP(int, access, (const char *path, int a), (path, a), PATH(ACCESS), -1)
WRAP(int, stat64, (const char *path, void *a), (path, a), PATH(ACCESS), -1)
WRAP(int, lstat64, (const char *path, void *a), (path, a), PATH(ACCESS), -1)
WRAP(int, fstat64, (int file, void *a), (file, a), FILE_(ACCESS), -1)
WRAP(int, __xstat64, (int a, const char *path, void *b), (a, path, b), PATH(ACCESS), -1)
WRAP(int, __lxstat64, (int a, const char *path, void *b), (a, path, b), PATH(ACCESS), -1)
WRAP(int, __fxstat64, (int a, int file, void *b), (a, file, b), FILE_(ACCESS), -1)

WRAP(ssize_t, read, (int file, void *a, size_t b), (file, a, b), FILE_(READ), -1)
WRAP(ssize_t, pread64, (int file, void *a, size_t b, off64_t c), (file, a, b, c), FILE_(READ), -1)
WRAP(size_t, fread_unlocked, (void *a, size_t b, size_t c, FILE *stream), (a, b, c, stream), STREAM(READ), 0)
WRAP(void *, readdir64, (DIR * folder), (folder), file_fails(READ, function, dirfd(folder)), NULL)

WRAP(ssize_t, write, (int file, void *a, size_t b), (file, a, b), FILE_(WRITE), -1)
WRAP(ssize_t, writev, (int file, void *a, int b), (file, a, b), FILE_(WRITE), -1)
WRAP(ssize_t, pwrite64, (int file, void *a, size_t b, off64_t c), (file, a, b, c), FILE_(WRITE), -1)
WRAP(ssize_t, sendfile64, (int file, int a, void *b, size_t c), (file, a, b, c), FILE_(WRITE), -1)
WRAP(int, ftruncate64, (int file, off64_t a), (file, a), FILE_(WRITE), -1)
WRAP(size_t, fwrite_unlocked, (void *a, size_t b, size_t c, FILE *stream), (a, b, c, stream), STREAM(WRITE), 0)
// A flush that fails drops what was buffered.
WRAP(int, fflush, (FILE * stream), (stream), STREAM(WRITE), (__fpurge(stream), EOF))
WRAP(int, fflush_unlocked, (FILE * stream), (stream), STREAM(WRITE), (__fpurge(stream), EOF))

WRAP(int, fsync, (int file), (file), FILE_(SYNC), -1)
WRAP(int, fdatasync, (int file), (file), FILE_(SYNC), -1)

// All that changes the names in a folder.
WRAP(int, rename, (const char *a, const char *path), (a, path), PATH(RENAME), -1)
WRAP(int, link, (const char *a, const char *path), (a, path), PATH(RENAME), -1)
WRAP(int, unlink, (const char *path), (path), PATH(RENAME), -1)
WRAP(int, rmdir, (const char *path), (path), PATH(RENAME), -1)

// Node makes these two calls without the C library's functions.
static int system_call_fails(long number, long a, long b, long c) {
  if (number == SYS_copy_file_range) return file_fails(WRITE, "copy_file_range", c);
  if (number != SYS_statx || !b) return 0;
  return *(char *)b ? path_fails(ACCESS, "statx", (char *)b) : file_fails(ACCESS, "statx", a);
}
WRAP(long, syscall, (long number, long a, long b, long c, long d, long e, long f), (number, a, b, c, d, e, f),
     system_call_fails(number, a, b, c), -1)
