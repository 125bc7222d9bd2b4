/* The commands for a bank that shuts down this service for good: `guzheng exit export` exports all
 * data, `open` decrypts an export, and `--rehearse` rehearses the shutdown. */
#pragma once

extern const char exit_work_usage[];

bool is_service_shutdown_subcommand(int argc, char **argv);
int  service_shutdown_run_command(int argc, char **argv);
