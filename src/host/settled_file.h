/* Detects whether a file delivered by another program is complete or is still being written. */
#pragma once

enum {
    /* How long a file must be unchanged if its writers cannot be detected. */
    SETTLED_AFTER_MS = 2000,
    SETTLED_WAIT_MAX_MS = 5000 /* The longest that file_is_settled waits. */
};

/* Returns whether the file is no longer being written. fd must be open read-only. For a local file
 * that this user owns, Linux reports whether any process has it open for writing. For a network
 * share or another user's file, the function waits until the file stops changing. */
bool file_is_settled(int fd);
