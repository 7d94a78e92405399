/* A preloaded library that slows a disk. The file $SLOW_SYNC_FILE has the least duration of each fsync and fdatasync, in microseconds. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/* The file is mapped, so that the benchmark can change the disk of a warm server. */
static const volatile uint32_t *microseconds;

__attribute__((constructor)) static void map_duration(void) {
  const char *path = getenv("SLOW_SYNC_FILE");
  int fd = path == NULL ? -1 : open(path, O_RDONLY);
  microseconds = mmap(NULL, sizeof *microseconds, PROT_READ, MAP_SHARED, fd, 0);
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
