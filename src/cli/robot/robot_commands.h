/* The subcommands of guzheng robot. argv[0] is the subcommand's name. */
#pragma once

int robot_check_command(int argc, char **argv);
int robot_run_command(int    argc,
                      char **argv); /* Implements the subcommands run, dry-run and learn. */
int robot_record_command(int argc, char **argv);
/* Implements the subcommands that manage robots through the bank process: collect, tasks, stop,
 * again, reply, account and permission. */
int robot_admin_command(int argc, char **argv);
