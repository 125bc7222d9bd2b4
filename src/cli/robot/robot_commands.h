/* The subcommands of guzheng robot: argv begins with their own name. */
#pragma once

int robot_check(int argc, char **argv);
int robot_run(int argc, char **argv); /* also dry-run and learn, by its name */
int robot_record(int argc, char **argv);
int robot_order(int argc, char **argv); /* collect tasks stop again reply account permission */
