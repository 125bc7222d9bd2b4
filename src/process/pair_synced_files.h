/* Lists the files that must be identical on both machines of an active/standby pair. */
#pragma once
#include "base/buf.h"

/* Lists the configuration file and each existing file or folder of settings that it names, as one
 * absolute path per line. Data and the shared folder are left out. Errors in the configuration are
 * ignored unless they concern a path. */
enum gz_err pair_synced_files_list(const char *config_path, struct buf *out, struct buf *why);
