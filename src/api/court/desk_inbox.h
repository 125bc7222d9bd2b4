/* The filings of a court as its staff see them side by side. */
#pragma once
#include "app/court/court_desk.h"

enum { DESK_LISTED_MAX = 1000 }; /* of one list */

/* By what is to be done, since between a clerk's act and the number a filing is still received.
 * What a registered suit still wants of a judge or clerk is its view for him alone. TOLD is none of
 * its own: filings of any other with a step that waits to be entered again. Name in the interface,
 * Chinese word. */
#define DESK_VIEWS(X)                                                                              \
    X(DECIDE, "decide", "待审查")                                                                  \
    X(SUPPLEMENT, "supplement", "待补正")                                                          \
    X(APPROVED, "approved", "已同意立案，待分配案号")                                              \
    X(NOTICE, "notice", "待发受理通知书")                                                          \
    X(RULING, "ruling", "申请待裁定")                                                              \
    X(ACCEPTED, "accepted", "已立案")                                                              \
    X(CLOSED, "closed", "退回、移交裁定或撤回")                                                    \
    X(TOLD, "told", "待补登")

enum desk_view {
#define DESK_VIEW_ENUM(name, code, word) VIEW_##name,
    DESK_VIEWS(DESK_VIEW_ENUM)
#undef DESK_VIEW_ENUM
        VIEWS
};
/* GZ_MALFORMED: no such view. */
enum gz_err desk_view_of_name(const char *name, enum desk_view *out);
const char *desk_view_name(enum desk_view v);
const char *desk_view_word(enum desk_view v);
enum gz_err desk_view_of(const struct court_desk *d, const struct filing_row *f,
                         enum desk_view *out);

/* {"decide","today","supplement","approved","told","notice","ruling"}: how many of each. */
enum gz_err desk_counts(const struct court_desk *d, json_t **out);
/* Suits of one view, or with this text in a name or number (then VIEWS: of all). */
struct desk_search {
    enum desk_view view;
    struct bytes   text; /* empty: all */
    size_t         rows_max;
};
/* Appends the JSON {"filings":[…],"total"}: those whose last day comes first; data/api/pages/court/
 * says the rest. */
enum gz_err desk_inbox(const struct court_desk *d, const struct desk_search *s, struct buf *out);
