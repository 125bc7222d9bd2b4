/* Reads the URL query parameters that all report pages have in common. */
#pragma once
#include "api/page_site.h"
#include "app/litigation/report/suit_snapshot_for_reports.h"

enum { REPORT_ROWS_SHOWN = 200 };

/* Returns a parameter of the query, or "" if it is absent. */
const char *report_query_parameter(const struct page_call *call, const char *name);

enum default_report_period_start { FROM_TWELVE_MONTHS, FROM_NEW_YEAR };
/* Reads the report's period from the query parameters `from` and `to`. By default the period ends
 * today, and `start` says when it begins. GZ_MALFORMED, with call->why: a day is invalid, or the
 * period ends before it begins. */
enum gz_err report_query_parse_period(struct page_call                *call,
                                      enum default_report_period_start start,
                                      struct report_period            *out);
