// SPDX-License-Identifier: Apache-2.0
// Makes reads fail with EIO in a process that preloads this library. FaultyDisk.java controls it.
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

static _Atomic long matching_reads;

static bool is_on_disk(int fd) {
  char link[32], path[PATH_MAX] = "";
  const char *root = getenv("FAULTY_DISK_ROOT");
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  return readlink(link, path, sizeof path - 1) > 0 && strncmp(path, root, strlen(root)) == 0;
}

static long modified_nanos(const struct stat *file) {
  return file->st_mtim.tv_sec * 1000000000L + file->st_mtim.tv_nsec;
}

// The page cache serves what has been written since the disk failed.
static bool is_cached(int fd, const struct stat *file) {
  struct stat rule;
  return !(fcntl(fd, F_GETFL) & O_DIRECT) && lstat(getenv("FAULTY_DISK_RULE"), &rule) == 0
      && modified_nanos(file) >= modified_nanos(&rule);
}

// The rule is the target of a symbolic link, which appears atomically and needs no read():
// "INODE START END FIRST LAST". Of the reads that touch the bytes from START up to END, those
// numbered FIRST to LAST fail. Inode 0 stands for every file that is not cached.
static bool fails(int fd, off_t offset, size_t length) {
  char rule[128] = "";
  long inode, start, end, first, last;
  struct stat file;
  if (!is_on_disk(fd) || fstat(fd, &file) != 0
      || readlink(getenv("FAULTY_DISK_RULE"), rule, sizeof rule - 1) < 0
      || sscanf(rule, "%ld %ld %ld %ld %ld", &inode, &start, &end, &first, &last) != 5) {
    return false;
  }
  bool is_spared = inode == 0 ? is_cached(fd, &file) : inode != file.st_ino;
  if (is_spared || offset >= end || offset + length <= start) {
    return false;
  }
  long number = ++matching_reads;
  errno = EIO;
  return first <= number && number <= last;
}

ssize_t read(int fd, void *buffer, size_t length) {
  struct iovec target = {buffer, length};
  return fails(fd, lseek(fd, 0, SEEK_CUR), length) ? -1 : readv(fd, &target, 1);
}

ssize_t pread(int fd, void *buffer, size_t length, off_t offset) {
  struct iovec target = {buffer, length};
  return fails(fd, offset, length) ? -1 : preadv(fd, &target, 1, offset);
}

ssize_t pread64(int fd, void *buffer, size_t length, off64_t offset) {
  return pread(fd, buffer, length, offset);
}
