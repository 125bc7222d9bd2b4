/* Folders, sockets and ports of a configuration, as the user who asks may use them. */
#pragma once
#include "cli/operation/check_report.h"

/* A folder that the process makes where it is missing, with those above it. */
void check_folder(const struct check *c, const char *row);
/* One that must be there, since it is another machine's. */
void check_present_folder(const struct check *c, const char *row);
/* A file that it writes. Its folder must be there, unless it is the row `folder` or above that. */
void check_written_file(const struct check *c, const char *row);
void check_socket(const struct check *c, const char *row);
/* May files be made beside this one? */
bool check_may_write_beside(const char *path);
/* Rows, up to a NULL, of which no two may name one file or folder. */
void check_apart(const struct check *c, const char *const *rows);

/* An address to listen on. */
void check_listen_address(const struct check *c, const char *row);
/* Every row …_port of the table: no two are the same, and, unless the check is off line, no other
 * program has one. A process that runs has its own. */
enum check_process { CHECK_STANDS, CHECK_RUNS };
void               check_ports(const struct check *c, const struct config_row *rows, size_t n,
                               enum check_process process);
/* Does a process answer at the row `socket`? */
enum check_process check_own_socket(const struct check *c);
void               check_url_is_https(const struct check *c, const char *row);
void               check_pages_url(const struct check *c);
void               check_clock(const struct check *c);
