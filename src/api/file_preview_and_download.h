/* Offers a file in alternative forms for browsers embedded in apps, which can neither display a PDF
 * nor save what a script has fetched. Every GET route for downloading a file or an archive accepts
 * these queries (data/api/file-views.json):
 *
 *   ?view=facts&name=TITLE: the type, name and number of pages, and a download token
 *   ?view=page&page=N: that page of a PDF, as a JPEG
 *   ?view=text: the text of a PDF
 *   ?view=download&name=TITLE&token=TOKEN: the file as an attachment, without a cookie
 *
 * The route's handler and access check run for each view. The handler must put the file into the
 * reply's body. */
#pragma once
#include "api/page_site.h"

enum file_view_kind {
    /* The client asked for no preview or download, so the file is sent unchanged. */
    FILE_VIEW_NONE,
    FILE_VIEW_INFO,
    FILE_VIEW_PAGE,
    FILE_VIEW_TEXT,
    FILE_VIEW_ORDERS,
    FILE_VIEW_DOWNLOAD,
    FILE_VIEW_UNKNOWN
};
enum file_view_kind file_view_requested_kind(enum route_listener        listener,
                                             const struct http_request *r);

struct file_view_request {
    enum file_view_kind         kind;
    enum route_listener         listener;
    const struct login_session *session; /* NULL if the route needs no sign-in. */
    /* The length in bytes of the reply's headers before the route's handler ran. */
    size_t                      original_headers_size;
};
/* Replaces the file in call->reply with what the client asked for: its description, an image of one
 * page, or a download. It may write a refusal instead. A reply other than 200 is left unchanged. */
enum gz_err file_view_convert_reply_as_requested(const struct file_view_request *v,
                                                 struct page_call               *call);
/* Replaces a PDF in the reply with its description (?view=facts), one page as an image (?view=page)
 * or the place of a decision's orders (?view=orders), if the query asks for that. The staff's web
 * pages need this because they may not embed a PDF in a frame. */
enum gz_err file_view_replace_pdf_with_preview(enum route_listener listener,
                                               struct page_call   *call);
/* Replaces a JSON error with its plain-text message, because a browser displays the response to a
 * failed download verbatim. */
enum gz_err file_view_error_to_plain_text(struct http_reply *reply);
