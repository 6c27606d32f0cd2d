// `timeout` gives the tests a process group of their own. When it is killed, as by a limit of time, they would go on: so
// they end with whoever started them, and what they have started ends with them.

#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <unistd.h>

static void *watch(void *parent) {
  while (getppid() == (pid_t)(intptr_t)parent) sleep(1);
  kill(getpid(), SIGKILL);
  return NULL;
}

__attribute__((constructor)) static void end_with_parent(void) {
  pthread_t thread;
  if (pthread_create(&thread, NULL, watch, (void *)(intptr_t)getppid()) == 0) pthread_detach(thread);
}
