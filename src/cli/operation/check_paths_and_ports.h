/* Checks that the current user can use the folders, sockets and ports in a configuration. `setting`
 * is the name of a setting. */
#pragma once
#include "cli/operation/config_check_report.h"

/* Checks a folder that the process creates, with its parents, if it is missing. */
void check_folder_is_creatable(const struct config_check_context *c, const char *setting);
/* Checks a folder that must already exist, because it is mounted from another machine. */
void check_folder_exists(const struct config_check_context *c, const char *setting);
/* Checks that the process can write the file named by a setting. The file's folder must exist,
 * unless the process creates that folder at start-up. */
void check_file_is_writable(const struct config_check_context *c, const char *setting);
void check_socket_path_setting(const struct config_check_context *c, const char *setting);
/* Returns true if files can be created in the folder that contains `path`. */
bool is_parent_folder_writable(const char *path);
/* Checks that no two of the named settings point to the same file or folder. The list ends with
 * NULL. */
void check_paths_are_distinct(const struct config_check_context *c, const char *const *settings);

/* Checks that a listening address is a loopback address. */
void check_listen_address(const struct config_check_context *c, const char *setting);
/* Whether the configured process is stopped, a standby, or running.
 * check_ports_distinct_and_free needs this, so that it does not report the process's own ports as
 * taken. A running process holds all its ports, and a standby only metrics_port. With --offline, it
 * checks only that the ports differ. */
enum process_run_state { RUN_STATE_STOPPED, RUN_STATE_STANDBY, RUN_STATE_RUNNING };
void                   check_ports_distinct_and_free(const struct config_check_context *c,
                                                     const struct config_row *rows, size_t n,
                                                     enum process_run_state process);
/* Probes the configured control socket to learn whether the process is stopped, a standby, or
 * running. */
enum process_run_state probe_process_run_state(const struct config_check_context *c);
void check_url_is_https(const struct config_check_context *c, const char *setting);
void check_web_ui_url_setting(const struct config_check_context *c);
void check_mail_and_chat_settings(const struct config_check_context *c);
void check_clock_is_synchronised(const struct config_check_context *c);
