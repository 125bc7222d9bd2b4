/* An operation of the pages that brings files. It is asked below PAGE_FORM_PREFIX in the place of
 * /api/, as multipart/form-data: the part `event` is its JSON body, the others are its files. Route
 * table and handler are those of the operation itself. */
#pragma once
#include "api/page_site.h"

#define PAGE_FORM_PREFIX "/api/with-files/"
enum { PAGE_FORM_MAX = 200 * 1024 * 1024 };
#define PAGE_FORM_TOO_LARGE "单次上传的文件合计不能超过 200 MB：请分批上传，或降低扫描分辨率"

/* Its http_upload, and the handler of its route. Nothing is taken from who has not signed in. */
enum gz_err page_form_open(struct page_site *s, const struct http_request *r,
                           struct http_reply *reply, void **state);
enum gz_err page_form_take(void *state, struct bytes piece, struct http_reply *reply);
void        page_form_close(void *state);
enum gz_err page_form_end(struct page_site *s, const struct http_request *r,
                          struct http_reply *reply);

/* For a handler: the file of a field with this number, from 1. False: there is none. */
bool page_call_file(const struct page_call *call, const char *field, size_t number,
                    struct bytes *content);
