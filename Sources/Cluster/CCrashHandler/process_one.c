// Process 1 of a container ignores a signal that has no handler (pid_namespaces(7)), and a runtime sends SIGTERM only
// once. So from before `main` on, these signals end it like any other process, until a command handles them itself.

#include <signal.h>
#include <unistd.h>

static void end(int number) { _exit(128 + number); }

__attribute__((constructor)) static void handle_stop_signals(void) {
  if (getpid() != 1) return;
  signal(SIGTERM, end);
  signal(SIGINT, end);
}
