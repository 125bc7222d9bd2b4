/* Sends a backup to a browser, so that a copy can leave the machine without a shell. */
#pragma once
#include "api/page_site.h"

/* Answers with the file at `path`. Once all of it has been sent, that is noted in `data_folder`,
 * which must outlive the reply. */
enum gz_err backup_download_reply(struct page_call *call, const char *path,
                                  const char *data_folder);
