// Queues standard output and standard error, so that no thread waits for their reader.
//
// Each descriptor is replaced with a pipe, which also catches `print`, the runtime's messages and the backtrace. One
// thread empties the pipe into a ring buffer, and another writes the buffer to the original descriptor. A full buffer
// drops its oldest lines, because the last ones explain a crash. It is C so that the threads go on in a crashed process.

#define _GNU_SOURCE
#include "CCrashHandler.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum {
  queue_bytes = 1 << 20,
  chunk_bytes = 64 << 10,
  // A process that ends waits this long for the whole queue, and then for its last bytes only.
  flush_millis = 2000,
  last_millis = 1000,
  last_bytes = 32 << 10,
};

struct queue {
  int source, target;
  pthread_mutex_t lock;
  pthread_cond_t filled;
  // Atomic for the flush, which must not lock.
  atomic_size_t start, end;
  atomic_bool is_reading, is_writing;
  long unreported_drops;
  char bytes[queue_bytes];
};

static struct queue queues[2];
static int queue_count;
static atomic_int targets[] = {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO};
static const char *log_label;
static atomic_long dropped_lines;
static atomic_size_t max_backlog = queue_bytes;

// The length of the line that begins at `from`, or of the part that has arrived.
static size_t line_length(const struct queue *queue, size_t from) {
  size_t next = from, end = queue->end;
  while (next < end && queue->bytes[next++ % queue_bytes] != '\n') {}
  return next - from;
}

static void drop_oldest(struct queue *queue, size_t kept_bytes) {
  while (queue->end - queue->start > kept_bytes) {
    queue->start += line_length(queue, queue->start);
    queue->unreported_drops++;
    dropped_lines++;
  }
}

static void *fill(void *argument) {
  struct queue *queue = argument;
  char chunk[chunk_bytes];
  for (ssize_t size = -1; size != 0; queue->is_reading = false) {
    if (poll(&(struct pollfd){.fd = queue->source, .events = POLLIN}, 1, -1) < 0) continue;
    queue->is_reading = true;
    size = read(queue->source, chunk, sizeof chunk);
    if (size < 0) size = 0;
    pthread_mutex_lock(&queue->lock);
    drop_oldest(queue, queue_bytes - size);
    for (ssize_t index = 0; index < size; index++) queue->bytes[(queue->end + index) % queue_bytes] = chunk[index];
    queue->end += size;
    pthread_mutex_unlock(&queue->lock);
    pthread_cond_signal(&queue->filled);
  }
  return NULL;
}

// Takes whole lines up to PIPE_BUF, so that they do not mix with those of other processes in a shared pipe.
static size_t take(struct queue *queue, char *chunk) {
  size_t size = line_length(queue, queue->start);
  for (size_t next; (next = line_length(queue, queue->start + size)) > 0 && size + next <= PIPE_BUF;) size += next;
  if (size > chunk_bytes) size = chunk_bytes;
  for (size_t index = 0; index < size; index++) chunk[index] = queue->bytes[(queue->start + index) % queue_bytes];
  queue->start += size;
  return size;
}

// Returns how many bytes were written. The rest has failed, as on a full disk.
static size_t write_all(int descriptor, const char *bytes, size_t size) {
  size_t done = 0;
  while (done < size) {
    ssize_t written = write(descriptor, bytes + done, size - done);
    if (written >= 0) {
      done += written;
    } else if (errno == EAGAIN) {
      poll(&(struct pollfd){.fd = descriptor, .events = POLLOUT}, 1, -1);
    } else if (errno != EINTR) {
      break;
    }
  }
  return done;
}

static bool report_drops(int descriptor, long count, bool is_within_line) {
  char now[32], line[256];
  strftime(now, sizeof now, "%Y-%m-%dT%H:%M:%S%z", localtime_r(&(time_t){time(NULL)}, &(struct tm){0}));
  size_t size = snprintf(
    line, sizeof line, "%s%s warning %.64s: lines=%ld [Server] log lines were dropped, because the output did not take them\n",
    is_within_line ? "\n" : "", now, log_label, count);
  return write_all(descriptor, line, size) == size;
}

static void *drain(void *argument) {
  struct queue *queue = argument;
  char chunk[chunk_bytes];
  bool is_within_line = false;
  for (long drops = 0;; queue->is_writing = false) {
    pthread_mutex_lock(&queue->lock);
    while (queue->start == queue->end) pthread_cond_wait(&queue->filled, &queue->lock);
    queue->is_writing = true;
    drop_oldest(queue, max_backlog);
    size_t size = take(queue, chunk);
    drops += queue->unreported_drops;
    queue->unreported_drops = 0;
    pthread_mutex_unlock(&queue->lock);

    if (drops > 0 && report_drops(queue->target, drops, is_within_line)) drops = 0;
    size_t written = write_all(queue->target, chunk, size);
    if (written > 0) is_within_line = chunk[written - 1] != '\n';
    for (size_t index = written; index < size; index++) {
      if (chunk[index] == '\n') drops++, dropped_lines++;
    }
  }
}

// The thread blocks all signals, so Swift's crash reporter cannot suspend it.
static int start_thread(void *(*body)(void *), struct queue *queue) {
  sigset_t all, previous;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &previous);
  pthread_t thread;
  int error = pthread_create(&thread, NULL, body, queue);
  pthread_sigmask(SIG_SETMASK, &previous, NULL);
  if (error == 0) pthread_setname_np(thread, "stonepot.log");
  return error;
}

// Gives the descriptors from `first` to `last` one queue.
static int redirect(int first, int last) {
  struct queue *queue = &queues[queue_count];
  int ends[2], error;
  if ((queue->target = fcntl(last, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)) < 0 || pipe2(ends, O_CLOEXEC) != 0) return errno;
  queue->source = ends[0];
  pthread_mutex_init(&queue->lock, NULL);
  pthread_cond_init(&queue->filled, NULL);
  if ((error = start_thread(fill, queue)) || (error = start_thread(drain, queue))) return error;
  queue_count++;
  for (int descriptor = first; descriptor <= last; descriptor++) {
    targets[descriptor] = queue->target;
    if (dup2(ends[1], descriptor) < 0) return errno;
  }
  close(ends[1]);
  return 0;
}

// In the order in which bytes move, so that none is overlooked.
static bool is_empty(const struct queue *queue) {
  int unread = 0;
  ioctl(queue->source, FIONREAD, &unread);
  return unread == 0 && !queue->is_reading && queue->start == queue->end && !queue->is_writing;
}

void stonepot_flush_output(void) {
  const int step_millis = 10;
  // For all flushes of a process that ends.
  static atomic_int waited;
  for (int index = 0; index < queue_count; index++) {
    for (; !is_empty(&queues[index]) && waited < flush_millis + last_millis; waited += step_millis) {
      if (waited >= flush_millis) max_backlog = last_bytes;
      poll(NULL, 0, step_millis);
    }
  }
}

static void flush_at_exit(void) {
  fflush(stdout);
  stonepot_flush_output();
}

// A process that was started without the descriptor may use its number for something else, such as an event queue.
static bool is_output(int descriptor, struct stat *status) {
  return fstat(descriptor, status) == 0 && (status->st_mode & S_IFMT) && fcntl(descriptor, F_GETFD) == 0;
}

int stonepot_queue_output(const char *label) {
  log_label = strdup(label);
  atexit(flush_at_exit);
  struct stat output, errors;
  bool has_output = is_output(STDOUT_FILENO, &output), has_errors = is_output(STDERR_FILENO, &errors);
  // With one queue, lines for the same reader keep their order.
  bool is_shared = has_output && has_errors && output.st_dev == errors.st_dev && output.st_ino == errors.st_ino;
  int error = has_errors ? redirect(is_shared ? STDOUT_FILENO : STDERR_FILENO, STDERR_FILENO) : 0;
  if (error == 0 && has_output && !is_shared) error = redirect(STDOUT_FILENO, STDOUT_FILENO);
  setvbuf(stdout, NULL, _IOLBF, 0);
  return error;
}

int stonepot_output_target(int descriptor) { return targets[descriptor]; }

long stonepot_dropped_output_lines(void) { return dropped_lines; }

long stonepot_queued_output_bytes(void) {
  size_t taken = queues[0].start + queues[1].start;
  return queues[0].end + queues[1].end - taken;
}
