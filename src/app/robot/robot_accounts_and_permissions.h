/* The robots' accounts in other systems, and the courts' permissions to use robots. An account's
 * sign-in values (address, user, password) are stored encrypted and are sent to a robot only with a
 * task. */
#pragma once
#include "app/robot/robot_task_control.h"
#include "store/robot/robot_access.h"

/* Stores a robot's account in another system. `sign_in_values` has what the robot needs to sign in:
 * {"地址": the URL, "用户": the user, "密码": the password, …}. */
enum gz_err robot_account_store(const struct robot_task_context *o, struct bytes system,
                                struct bytes name, const json_t *sign_in_values, struct bytes by,
                                struct time now);
enum gz_err robot_account_delete(const struct robot_task_context *o, struct bytes system,
                                 struct bytes name, struct bytes by, struct time now);
/* Reserves a login account of the website `system` for a robot's browser, and returns the decrypted
 * credentials. `login` names the account; if it is "", any free account is taken and its name is
 * stored there. Call it in a transaction. GZ_MISSING: no such account is free. */
enum gz_err robot_account_reserve(const struct robot_task_context *o, struct bytes system,
                                  struct bytes browser, struct time now,
                                  char login[ROBOT_NAME_MAX + 1], json_t **sign_in_values);

/* Checks whether a robot script may start now. On a court's website it needs the court's written
 * permission, which limits the days, the hours and the number of runs by all robots together. A run
 * must be able to finish within those hours. If *is_allowed is false, *why has the reason. */
enum gz_err robot_may_start_script(const struct robot_task_context *o, const struct flow *f,
                                   struct time now, bool *is_allowed, struct buf *why);
/* Counts a robot's starting run against the rate limit of a court's site. Call it in a
 * transaction. */
enum gz_err robot_count_run_for_rate_limit(const struct robot_task_context *o, const struct flow *f,
                                           struct time now);
/* Checks that the court allows robots on its site. GZ_DENIED: the court has given no written
 * permission; *why says what to do. */
enum gz_err robot_check_permit_for_court_website(const struct robot_task_context *o,
                                                 struct bytes system, struct buf *why);
/* Explains in *why what keeps a due task of this robot script from starting. Appends nothing if no
 * obstacle is found. `login` is the website account that the task needs, or empty for any. */
enum gz_err robot_explain_task_wait(const struct robot_task_context *o, const struct flow *f,
                                    struct bytes login, struct time now, struct buf *why);
enum gz_err robot_store_permit_for_court_website(const struct robot_task_context       *o,
                                                 const struct robot_website_permission *p);
enum gz_err robot_revoke_permit_for_court_website(const struct robot_task_context       *o,
                                                  const struct robot_website_permission *p);
/* Records that a robot is online. */
enum gz_err robot_mark_online(const struct robot_task_context *o,
                              const struct robot_heartbeat    *last_contact);
