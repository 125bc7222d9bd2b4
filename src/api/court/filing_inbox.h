/* The court staff's inbox: lists and counts of a court's filings. */
#pragma once
#include "app/court/court_staff_context.h"

enum { DESK_LISTED_MAX = 1000 }; /* The most filings that one inbox list shows. */

/* The tabs of the court staff's inbox, as X(name, API name, Chinese label). Filings are sorted into
 * tabs by what staff must do next. A registered suit's tab depends on whether the user is a judge
 * or a clerk. The last tab overlaps the others: it lists filings whose docket entries were lost in
 * a database restore and must be entered again. */
#define INBOX_VIEWS(X)                                                                             \
    X(DECIDE, "decide", "待审查")                                                                  \
    X(SUPPLEMENT, "supplement", "待补正")                                                          \
    X(APPROVED, "approved", "已同意立案，待分配案号")                                              \
    X(NOTICE, "notice", "待发受理通知书")                                                          \
    X(RULING, "ruling", "申请待裁定")                                                              \
    X(ACCEPTED, "accepted", "已立案")                                                              \
    X(CLOSED, "closed", "退回、移交裁定或撤回")                                                    \
    X(TOLD, "told", "待补登")

enum inbox_tab {
#define DESK_VIEW_ENUM(name, code, word) VIEW_##name,
    INBOX_VIEWS(DESK_VIEW_ENUM)
#undef DESK_VIEW_ENUM
        INBOX_VIEW_COUNT
};
/* Finds the inbox tab with this API name. GZ_MALFORMED: there is no such tab. */
enum gz_err inbox_tab_from_api_name(const char *name, enum inbox_tab *out);
const char *inbox_tab_api_name(enum inbox_tab v);
const char *inbox_tab_display_label(enum inbox_tab v);
enum gz_err inbox_tab_of_filing(const struct court_staff_context *d, const struct filing_row *f,
                                enum inbox_tab *out);

/* Counts the filings in each inbox tab that has pending work, as a JSON object keyed by the tab's
 * API name. The extra key "today" counts the filings whose decision is due today or overdue. */
enum gz_err inbox_count_filings_per_tab_json(const struct court_staff_context *d, json_t **out);
/* Selects the suits of one inbox tab (`view`), optionally filtered by a text in a name or number.
 * INBOX_VIEW_COUNT selects all tabs. */
struct inbox_search {
    enum inbox_tab view;
    struct bytes   text; /* The text to search for in names and numbers; empty for no filter. */
    size_t         rows_max;
};
/* Appends the JSON {"filings":[…],"total"}, earliest deadline first. data/api/pages/court/
 * describes the rows. */
enum gz_err court_inbox_write_json(const struct court_staff_context *d,
                                   const struct inbox_search *s, struct buf *out);
