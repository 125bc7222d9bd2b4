/* Sends a whole case as a single downloadable file, for court staff and defendants. */
#pragma once
#include "api/page_site.h"
#include "app/court/party/case_with_defendants.h"

/* Replies with the whole case as one downloadable file. `d` is the defendant who gets the copy, or
 * NULL for the court's copy (see case_html_write). */
enum gz_err reply_with_whole_case_as_html_file(const struct case_with_defendants *c,
                                               const struct case_defendant       *d,
                                               struct page_call                  *call);
