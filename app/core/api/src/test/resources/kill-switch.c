// SPDX-License-Identifier: Apache-2.0
// Kills a process that preloads this library, just before it syncs, renames or deletes a file below
// KILL_SWITCH_ROOT for the Nth time. N is KILL_SWITCH_POINT. KillSwitch.java controls it.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// The function of the C library that this library hides.
#define REAL(function) ((__typeof__(&function))dlsym(RTLD_NEXT, #function))

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static long calls;

// CopyMarker deletes 256 numbered scratch files in a row. File 0 stands for all of them.
static bool is_repetition(const char *file) {
  int number;
  return sscanf(file, "/pawl.internal/scratch/%d", &number) == 1 && number > 0;
}

// Reports each call on standard error. The mutex keeps other threads from passing the fatal one.
static void count(const char *call, const char *path) {
  const char *root = getenv("KILL_SWITCH_ROOT");
  size_t length = strlen(root);
  if (strncmp(path, root, length) != 0 || is_repetition(path + length)) return;
  pthread_mutex_lock(&mutex);
  dprintf(STDERR_FILENO, "kill-switch: %s .%s\n", call, path + length);
  if (++calls == atol(getenv("KILL_SWITCH_POINT"))) kill(getpid(), SIGKILL);
  pthread_mutex_unlock(&mutex);
}

// Counts a call on an open file, or on a name that may be relative to an open directory.
static void count_at(const char *call, int fd, const char *name) {
  if (name[0] == '/') {
    count(call, name);
    return;
  }
  char link[32], opened[PATH_MAX] = "", path[2 * PATH_MAX];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  if (readlink(fd == AT_FDCWD ? "/proc/self/cwd" : link, opened, sizeof opened - 1) < 0) return;
  snprintf(path, sizeof path, "%s%s%s", opened, name[0] == '\0' ? "" : "/", name);
  count(call, path);
}

int fsync(int fd) {
  count_at("sync", fd, "");
  return REAL(fsync)(fd);
}

int fdatasync(int fd) {
  count_at("sync", fd, "");
  return REAL(fdatasync)(fd);
}

int rename(const char *from, const char *to) {
  count_at("rename", AT_FDCWD, from);
  return REAL(rename)(from, to);
}

int renameat(int from_fd, const char *from, int to_fd, const char *to) {
  count_at("rename", from_fd, from);
  return REAL(renameat)(from_fd, from, to_fd, to);
}

int renameat2(int from_fd, const char *from, int to_fd, const char *to, unsigned flags) {
  count_at("rename", from_fd, from);
  return REAL(renameat2)(from_fd, from, to_fd, to, flags);
}

int unlink(const char *path) {
  count_at("unlink", AT_FDCWD, path);
  return REAL(unlink)(path);
}

int unlinkat(int fd, const char *name, int flags) {
  count_at("unlink", fd, name);
  return REAL(unlinkat)(fd, name, flags);
}

int rmdir(const char *path) {
  count_at("unlink", AT_FDCWD, path);
  return REAL(rmdir)(path);
}

int remove(const char *path) {
  count_at("unlink", AT_FDCWD, path);
  return REAL(remove)(path);
}
