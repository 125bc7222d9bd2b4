/* Handles web UI requests that carry files. Such a request uses PAGE_FORM_PREFIX instead of /api/
 * and is multipart/form-data: the part `event` is its JSON body, and the other parts are its files.
 * It is then routed to the operation's normal handler. */
#pragma once
#include "api/page_site.h"

#define PAGE_FORM_PREFIX "/api/with-files/"
enum { PAGE_FORM_MAX = 200 * 1024 * 1024 };
#define PAGE_FORM_TOO_LARGE "单次上传的文件合计不能超过 200 MB：请分批上传，或降低扫描分辨率"

/* These functions receive a form with files. The first three are the http_upload callbacks, and the
 * last handles the complete request. No body is accepted from a caller who is not signed in. */
enum gz_err page_form_begin_upload(struct page_site *s, const struct http_request *r,
                                   struct http_reply *reply, void **state);
enum gz_err page_form_receive_chunk(void *state, struct bytes chunk, struct http_reply *reply);
void        page_form_free_upload(void *state);
enum gz_err page_form_handle_request(struct page_site *s, const struct http_request *r,
                                     struct http_reply *reply);

/* Gets a form field's file by its number, counting from 1. Returns false if there is none. */
bool page_call_get_uploaded_file(const struct page_call *call, const char *field, size_t number,
                                 struct bytes *content);
