#define _GNU_SOURCE
#include "CCrashHandler.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <semaphore.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static const int fatal_signals[] = {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP};
enum { signal_count = sizeof fatal_signals / sizeof *fatal_signals };

static struct sigaction previous[signal_count];
static _Thread_local int own_lane = STONEPOT_CRASH_WITHOUT_LANE;
static atomic_flag is_crashing = ATOMIC_FLAG_INIT;
static int crashed_lane;
static atomic_int timeout_seconds;
static sem_t crashed, reported;
// Opened early, because a crashing process may have no free descriptor.
static int null_device, descriptors;

static bool wait_for(sem_t *semaphore, long millis) {
  struct timespec end;
  clock_gettime(CLOCK_MONOTONIC, &end);
  long nanos = end.tv_nsec + millis % 1000 * 1000000;
  end.tv_sec += millis / 1000 + nanos / 1000000000;
  end.tv_nsec = nanos % 1000000000;
  while (sem_clockwait(semaphore, CLOCK_MONOTONIC, &end) != 0) {
    if (errno != EINTR) return false;
  }
  return true;
}

static void *map(size_t bytes) { return mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0); }

// Without memory, whichever room allocates next crashes.
static bool has_memory(void) {
  const size_t bytes = 64 << 20;
  void *probe = map(bytes);
  return probe != MAP_FAILED && munmap(probe, bytes) == 0;
}

static void handle(int number, siginfo_t *info, void *context) {
  if (atomic_flag_test_and_set(&is_crashing)) {
    for (;;) pause();
  }
  bool is_from_outside = info->si_code <= 0 && info->si_pid != getpid();
  crashed_lane = is_from_outside || !has_memory() ? STONEPOT_CRASH_WITHOUT_LANE : own_lane;
  sem_post(&crashed);
  wait_for(&reported, timeout_seconds * 1000L);
  // A backtrace takes seconds, in which peers and clients must not wait for this process.
  stonepot_close_sockets();
  // For a slow reader, the backtrace would displace the lines with the cause.
  stonepot_flush_output();
  for (int index = 0; index < signal_count; index++) sigaction(fatal_signals[index], &previous[index], NULL);
  // Swift's handler catches its own faults when it reads memory. A blocked one would end the process before the flush.
  sigset_t own;
  sigemptyset(&own);
  sigaddset(&own, number);
  pthread_sigmask(SIG_UNBLOCK, &own, NULL);
  struct sigaction next;
  sigaction(number, NULL, &next);
  if (next.sa_flags & SA_SIGINFO && next.sa_handler != SIG_DFL && next.sa_handler != SIG_IGN) {
    next.sa_sigaction(number, info, context);
  }
  stonepot_flush_output();
  // Process 1 of a container ignores a signal that has no handler.
  if (getpid() == 1) _exit(128 + number);
  // Swift's handler returns and relies on the fault to repeat itself, which a signal that was sent does not.
  signal(number, SIG_DFL);
  raise(number);
}

void stonepot_set_crash_report_timeout(int seconds) { timeout_seconds = seconds; }

void stonepot_install_crash_handler(void) {
  sem_init(&crashed, 0, 0);
  sem_init(&reported, 0, 0);
  null_device = open("/dev/null", O_RDWR | O_CLOEXEC);
  descriptors = open("/proc/self/fd", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  struct sigaction action = {.sa_sigaction = handle, .sa_flags = SA_SIGINFO | SA_ONSTACK};
  for (int index = 0; index < signal_count; index++) sigaction(fatal_signals[index], &action, &previous[index]);
}

void stonepot_register_lane(int lane) {
  own_lane = lane;
  // Threads inherit a mask from Dispatch that would block the signal that ends a lane that hangs.
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGABRT);
  pthread_sigmask(SIG_UNBLOCK, &signals, NULL);

  stack_t stack;
  // A sanitizer has its own, which it frees.
  if (sigaltstack(NULL, &stack) != 0 || !(stack.ss_flags & SS_DISABLE)) return;
  stack = (stack_t){.ss_size = 256 << 10};
  stack.ss_sp = map(stack.ss_size);
  if (stack.ss_sp != MAP_FAILED) sigaltstack(&stack, NULL);
}

int stonepot_wait_for_crash(int timeout_millis) {
  return wait_for(&crashed, timeout_millis) ? crashed_lane : STONEPOT_NO_CRASH;
}

void stonepot_close_sockets(void) {
  _Alignas(struct dirent64) char entries[4096];
  lseek(descriptors, 0, SEEK_SET);
  for (ssize_t size; (size = getdents64(descriptors, entries, sizeof entries)) > 0;) {
    for (ssize_t offset = 0; offset < size;) {
      const struct dirent64 *entry = (const struct dirent64 *)(entries + offset);
      offset += entry->d_reclen;
      int descriptor = atoi(entry->d_name);
      struct stat status;
      // The log may be a socket.
      if (descriptor == stonepot_output_target(STDOUT_FILENO) || descriptor == stonepot_output_target(STDERR_FILENO)) continue;
      if (descriptor > STDERR_FILENO && fstat(descriptor, &status) == 0 && S_ISSOCK(status.st_mode)) {
        dup3(null_device, descriptor, O_CLOEXEC);
      }
    }
  }
}

void stonepot_finish_crash(void) { sem_post(&reported); }
