/*
 * A preloaded library that slows a disk. The file $SLOW_SYNC_FILE has three numbers of microseconds: the least duration of
 * each fsync and fdatasync, the delay of each write to a transaction log, and the time to read or write 1 MB of a snapshot.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

/* The file is mapped, so that the benchmark can change the disk of a warm server. */
static const volatile uint32_t *microseconds;

__attribute__((constructor)) static void map_duration(void) {
  const char *path = getenv("SLOW_SYNC_FILE");
  int fd = path == NULL ? -1 : open(path, O_RDONLY);
  microseconds = mmap(NULL, 3 * sizeof *microseconds, PROT_READ, MAP_SHARED, fd, 0);
  if (microseconds == MAP_FAILED) {
    perror("slow-sync: can't map $SLOW_SYNC_FILE");
    exit(1);
  }
  close(fd);
}

static int sync_slowly(long call, int fd) {
  struct timespec end;
  clock_gettime(CLOCK_MONOTONIC, &end);
  int64_t nanoseconds = end.tv_nsec + (int64_t)*microseconds * 1000;
  end.tv_sec += nanoseconds / 1000000000;
  end.tv_nsec = nanoseconds % 1000000000;
  if (syscall(call, fd) != 0) return -1;
  /* By default, Linux may extend a sleep by 50 microseconds. */
  prctl(PR_SET_TIMERSLACK, 1UL);
  while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) {}
  return 0;
}

int fsync(int fd) { return sync_slowly(SYS_fsync, fd); }
int fdatasync(int fd) { return sync_slowly(SYS_fdatasync, fd); }

static int has_name(int fd, const char *part) {
  char link[32], path[4096] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  return readlink(link, path, sizeof path - 1) > 0 && strstr(path, part) != NULL;
}

static void delay_log(int fd) {
  if (microseconds != NULL && microseconds[1] > 0 && has_name(fd, "/log.")) usleep(microseconds[1]);
}

static ssize_t pace_snapshot(int fd, ssize_t size) {
  if (size > 0 && microseconds != NULL && microseconds[2] > 0 && has_name(fd, "snapshot."))
    usleep(size * microseconds[2] / 1000000);
  return size;
}

#define DELAYED(name, is_write, parameters, arguments) \
  ssize_t name parameters {                            \
    static ssize_t(*real) parameters;                  \
    if (real == NULL) real = dlsym(RTLD_NEXT, #name);  \
    if (is_write) delay_log(fd);                       \
    return pace_snapshot(fd, real arguments);          \
  }

DELAYED(read, 0, (int fd, void *bytes, size_t size), (fd, bytes, size))
DELAYED(pread64, 0, (int fd, void *bytes, size_t size, off64_t at), (fd, bytes, size, at))
DELAYED(write, 1, (int fd, const void *bytes, size_t size), (fd, bytes, size))
DELAYED(pwrite64, 1, (int fd, const void *bytes, size_t size, off64_t at), (fd, bytes, size, at))
DELAYED(writev, 1, (int fd, const struct iovec *parts, int count), (fd, parts, count))
DELAYED(pwritev64, 1, (int fd, const struct iovec *parts, int count, off64_t at), (fd, parts, count, at))
