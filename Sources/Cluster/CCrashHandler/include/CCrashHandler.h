// Holds a thread that has crashed while another one reports it. A signal handler cannot be written in Swift, whose
// runtime allocates and locks.

/// Handles fatal signals from now on. Afterwards each gets its previous handler, such as Swift's crash reporter.
void stonepot_install_crash_handler(int report_timeout_seconds);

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
