#include "api/court/whole_case_download.h"

#include <pthread.h>

#include "api/embedded_web_files.h"
#include "app/court/party/case_html_export.h"
#include "document/self_checking_evidence_page.h"

enum gz_err reply_with_whole_case_as_html_file(const struct case_with_defendants *c,
                                               const struct case_defendant       *d,
                                               struct page_call                  *call)
{
    /* The court's copy of a large case takes several hundred megabytes, so only one is built at a
     * time. A defendant's is smaller, and its memory is already reserved. */
    static pthread_mutex_t     making = PTHREAD_MUTEX_INITIALIZER;
    DEFER(buf_fini) struct buf blank_page = {0};
    TRY(web_files_read_uncompressed(SELF_CHECKING_TEMPLATE, &blank_page));
    if (d == NULL) pthread_mutex_lock(&making);
    const enum gz_err e = case_html_write(c, d, buf_bytes(&blank_page), &call->reply->body);
    if (d == NULL) pthread_mutex_unlock(&making);
    TRY(e);
    call->reply->status = 200;
    /* Forces a download, so that the file's scripts never run in our origin. */
    call->reply->content_type = "application/octet-stream";
    return GZ_OK;
}
