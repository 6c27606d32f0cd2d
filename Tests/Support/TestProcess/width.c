// Swift Testing starts all tests at the same time, unless this variable says how many it may. It reads the variable when
// the first test is due; a test that waits for its turn has not begun, and its time limit does not count yet.
//
// Two tests for each processor: while one waits for its servers, another one works.

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

__attribute__((constructor)) static void limit_tests(void) {
  char width[24];
  snprintf(width, sizeof width, "%ld", 2 * sysconf(_SC_NPROCESSORS_ONLN));
  setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", width, 0);
}
