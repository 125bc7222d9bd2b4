/* Formats a date in the Chinese style, such as 2026年3月5日. No I/O. */
#pragma once
#include <stdio.h>

#include "base/buf.h"
#include "base/date.h"

struct chinese_date {
    char text[48];
};

/* Formats a date. Pass `date_in_chinese(day).text` directly as an argument, because the text is
 * valid only until the end of that statement. */
static inline struct chinese_date date_in_chinese(struct date day)
{
    struct chinese_date out;
    (void)snprintf(out.text, sizeof out.text, "%d年%d月%d日", day.year, day.month, day.day);
    return out;
}

static inline enum gz_err date_append_in_chinese(struct date day, struct buf *out)
{
    return buf_add_str(out, date_in_chinese(day).text);
}
