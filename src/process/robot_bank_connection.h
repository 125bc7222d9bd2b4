/* A robot's connection to its bank: JSON over the local socket, for one thread at a time. An
 * unanswered call is retried for a while, since the bank may be restarting. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

struct robot_bank_connection;
/* Creates a robot's connection to the bank process. `robot` is the robot's name, sent with each
 * call. Once *is_ending is true, calls are not retried. */
enum gz_err robot_bank_connect(const char *socket, const char *robot, const _Atomic bool *is_ending,
                               struct robot_bank_connection **out);
void        robot_bank_disconnect(struct robot_bank_connection **l); /* Use with DEFER. */
/* Sets the lease under which the robot holds its current task. Every later call to the bank
 * includes it. */
void        robot_bank_set_task_lease(struct robot_bank_connection *l, int64_t lease);
/* Sends an action to the bank with the fields of `request`, whose reference this function takes
 * over. If `answer` is not NULL, it receives a new reference. Returns the bank's error code, or
 * GZ_IO if the bank did not answer for too long. */
enum gz_err robot_bank_call(struct robot_bank_connection *l, const char *action, json_t *request,
                            json_t **answer);
