// Holds a thread that has crashed while another one reports it. A signal handler cannot be written in Swift, whose
// runtime allocates and locks.

/// Handles fatal signals from now on. Afterwards each gets its previous handler, such as Swift's crash reporter.
void stonepot_install_crash_handler(void);

/// From now on a crashed thread waits for `stonepot_finish_crash`.
void stonepot_set_crash_report_timeout(int seconds);

/// Names the calling thread as a lane, lets it receive SIGABRT, and gives it a stack on which its overflow can be handled.
void stonepot_register_lane(int lane);

enum {
  STONEPOT_NO_CRASH = -2,
  /// The crash is not on a lane, the signal came from another process, or memory is short.
  STONEPOT_CRASH_WITHOUT_LANE = -1,
};

/// Waits for a crash, and returns its lane or one of the values above.
int stonepot_wait_for_crash(int timeout_millis);

/// Closes this process's sockets, without freeing their descriptors.
void stonepot_close_sockets(void);

/// Lets the crashed thread go on to end the process.
void stonepot_finish_crash(void);

/// Points to the hash of the program's code that the linker has added, and returns its length; 0 if there is none.
int stonepot_build_id(const unsigned char **bytes);

/// Queues standard output and standard error until the process ends. Returns 0 or an error number.
int stonepot_queue_output(const char *label);

/// Waits up to 3 s until the queues are written. A signal handler may call it.
void stonepot_flush_output(void);

/// The descriptor that standard output or standard error finally goes to.
int stonepot_output_target(int descriptor);

long stonepot_dropped_output_lines(void);
long stonepot_queued_output_bytes(void);
