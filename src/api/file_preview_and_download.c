#include "api/file_preview_and_download.h"

#include <string.h>

#include "api/content_disposition.h"
#include "api/download_token.h"
#include "api/request_limits.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/judged/judgment_heading.h"

static bool route_returns_file(const struct route *route)
{
    return route->name[0] == 'G' && request_budget_covers_file_downloads(route->budget);
}

enum file_view_kind file_view_requested_kind(enum route_listener        listener,
                                             const struct http_request *r)
{
    const char   *view = http_query(r, "view");
    struct routed found;
    if (view == NULL || route_find(listener, r, NULL, &found) != GZ_OK ||
        !route_returns_file(found.route))
        return FILE_VIEW_NONE;
    if (strcmp(view, "facts") == 0) return FILE_VIEW_INFO;
    if (strcmp(view, "page") == 0) return FILE_VIEW_PAGE;
    if (strcmp(view, "text") == 0) return FILE_VIEW_TEXT;
    return strcmp(view, "download") == 0 ? FILE_VIEW_DOWNLOAD : FILE_VIEW_UNKNOWN;
}

static bool is_pdf_reply(const struct http_reply *reply)
{
    return strcmp(reply->content_type, "application/pdf") == 0;
}

static enum gz_err read_download_file_name(struct page_call *call, struct buf *name)
{
    const char       *title = http_query(call->request, "name");
    const enum gz_err e = download_make_safe_file_name(bytes_str(title == NULL ? "" : title),
                                                       call->reply->content_type, name);
    return e == GZ_MALFORMED ? refuse(&call->why, e, "文件名须使用 UTF-8 编码。") : e;
}

/* For an unreadable PDF the page count is omitted, so that the file can still be saved. */
static enum gz_err reply_with_file_info(const struct file_view_request *v, struct page_call *call)
{
    struct http_reply         *reply = call->reply;
    DEFER(buf_fini) struct buf name = {0};
    char                       token[FILE_TOKEN_SIZE];
    unsigned                   pages = 0;
    TRY(read_download_file_name(call, &name));
    if (is_pdf_reply(reply) &&
        pdf_tool_count_pages_with_short_timeout(buf_bytes(&reply->body), &pages) != GZ_OK)
        pages = 0;
    if (v->session != NULL)
        download_token_make(call->request, &v->session->row.token_hash, call->now, token);
    DEFER(json_unref) json_t *facts =
        json_pack("{ss ss% so* ss* si}", "type", reply->content_type, "name", name.p, name.n,
                  "pages", pages == 0 ? NULL : json_integer(pages), "token",
                  v->session == NULL ? NULL : token, "token_s", FILE_TOKEN_LIFE_S);
    buf_fini(&reply->body);
    return facts == NULL ? GZ_MEMORY : page_write_json(reply, 200, facts);
}

static enum gz_err reply_with_pdf_page_image(struct page_call *call)
{
    struct http_reply         *reply = call->reply;
    const char                *number = http_query(call->request, "page");
    DEFER(buf_fini) struct buf jpeg = {0};
    uint64_t                   page = 0;
    if (!is_pdf_reply(reply))
        return refuse(&call->why, GZ_MALFORMED, "这个文件不是 PDF，不能按页查看。");
    if (number == NULL || text_to_u64(bytes_str(number), INT32_MAX, &page) != GZ_OK || page == 0)
        return refuse(&call->why, GZ_MALFORMED, "页码（page）须是从 1 开始的整数。");
    const enum gz_err e =
        pdf_tool_render_jpeg_with_short_timeout(buf_bytes(&reply->body), (unsigned)page - 1, &jpeg);
    if (e == GZ_MALFORMED || e == GZ_LIMIT)
        return refuse(&call->why, e, "文件里没有这一页，或者这一页无法显示。请保存文件后再打开。");
    if (e == GZ_IO) log_line(LOG_WARNING, "pages", "no page is drawn: check poppler's packages");
    if (e != GZ_OK)
        return refuse(&call->why, GZ_BUSY,
                      "这一页现在无法显示。请再试一次，或者保存文件后再打开。");
    buf_fini(&reply->body);
    reply->content_type = "image/jpeg";
    return buf_add(&reply->body, buf_bytes(&jpeg));
}

static enum gz_err reply_with_pdf_text(struct page_call *call)
{
    struct http_reply               *reply = call->reply;
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (!is_pdf_reply(reply))
        return refuse(&call->why, GZ_MALFORMED, "这个文件不是 PDF，读不出文字。");
    const enum gz_err e = pdf_tool_extract_paragraphs(buf_bytes(&reply->body), &text);
    if (e == GZ_MALFORMED || e == GZ_LIMIT)
        return refuse(&call->why, e, "这个文件太长或者已经损坏，读不出文字。请保存文件后再打开。");
    if (e != GZ_OK) return refuse(&call->why, GZ_BUSY, "现在读不出文字。请再试一次。");
    buf_fini(&reply->body);
    reply->content_type = "text/plain; charset=utf-8";
    return buf_add(&reply->body, buf_bytes(&text));
}

/* The page is 0 if no orders can be read. */
static enum gz_err reply_with_orders_position(struct http_reply *reply)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    struct pdf_page_position         at = {0};
    if (pdf_tool_extract_plain_text(buf_bytes(&reply->body), &text) == GZ_OK)
        at = judgment_first_order_position(buf_bytes(&text));
    DEFER(json_unref) json_t *position =
        json_pack("{si si}", "page", (int)at.page, "percent", (int)at.percent);
    buf_fini(&reply->body);
    return position == NULL ? GZ_MEMORY : page_write_json(reply, 200, position);
}

/* Makes the reply a download. Files other than PDFs and images are sent as octet-stream, because
 * Android's downloader changes an extension, such as .gzcert, that does not fit the media type. */
static enum gz_err mark_reply_as_attachment(struct page_call *call)
{
    struct http_reply         *reply = call->reply;
    DEFER(buf_fini) struct buf name = {0};
    TRY(read_download_file_name(call, &name));
    if (!is_pdf_reply(reply) && !bytes_starts(bytes_str(reply->content_type), BYTES_LIT("image/")))
        reply->content_type = "application/octet-stream";
    return content_disposition_add_with_ascii_name(buf_bytes(&name), &reply->fields);
}

static enum gz_err reply_with_file_info_image_or_download(const struct file_view_request *v,
                                                          struct page_call               *call)
{
    if (v->kind == FILE_VIEW_INFO) return reply_with_file_info(v, call);
    if (v->kind == FILE_VIEW_PAGE) return reply_with_pdf_page_image(call);
    if (v->kind == FILE_VIEW_TEXT) return reply_with_pdf_text(call);
    if (v->kind == FILE_VIEW_ORDERS) return reply_with_orders_position(call->reply);
    if (v->kind == FILE_VIEW_DOWNLOAD) return mark_reply_as_attachment(call);
    return refuse(&call->why, GZ_MALFORMED, "查看方式（view）须是 facts、page、text 或 download。");
}

enum gz_err file_view_convert_reply_as_requested(const struct file_view_request *v,
                                                 struct page_call               *call)
{
    struct http_reply *reply = call->reply;
    if (v->kind == FILE_VIEW_NONE || reply->status != 200) return GZ_OK;
    assert(!reply->has_file && reply->source.next == NULL);
    /* Drops the headers that the route's handler added, because they may already give the file a
     * name. */
    reply->fields.n = v->original_headers_size;
    const bool runs_tool = is_pdf_reply(reply) && v->kind != FILE_VIEW_DOWNLOAD;
    DEFER(request_limit_check_fini) struct request_limit_check budget = {
        v->listener, NULL, call, runs_tool ? BUDGET_PICTURE : BUDGET_NONE,
        .upload_bytes = PDF_QUICK_MEMORY_MAX};
    TRY(request_limits_admit(&budget));
    const enum gz_err e = reply_with_file_info_image_or_download(v, call);
    return e == GZ_OK ? e : page_write_error(reply, e, buf_bytes(&call->why));
}

enum gz_err file_view_replace_pdf_with_preview(enum route_listener listener, struct page_call *call)
{
    const char *view = http_query(call->request, "view");
    if (view == NULL || !is_pdf_reply(call->reply)) return GZ_OK;
    const enum file_view_kind kind = strcmp(view, "page") == 0     ? FILE_VIEW_PAGE
                                     : strcmp(view, "orders") == 0 ? FILE_VIEW_ORDERS
                                                                   : FILE_VIEW_INFO;
    return file_view_convert_reply_as_requested(
        &(struct file_view_request){kind, listener, NULL, call->reply->fields.n}, call);
}

enum gz_err file_view_error_to_plain_text(struct http_reply *reply)
{
    if (reply->status < 400) return GZ_OK;
    DEFER(json_unref) json_t *problem = json_parse(buf_bytes(&reply->body));
    reply->body.n = 0;
    reply->content_type = "text/plain; charset=utf-8";
    return buf_add(&reply->body, json_member_bytes(problem, "detail"));
}
