/* A complaint's sentences, and in the last line a defendant's name. Whatever the court reads from
 * them is a possible value. */
#include <string.h>

#include "app/court/complaint_prose.h"
#include "base/heap_cleanup.h"
#include "base/text.h"
#include "fuzz.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(free_secret_text) char *text = strndup((const char *)data, size);
    if (!text_is_utf8(bytes_str(text))) return 0; /* The sentences come from JSON. */
    const char   *line = strrchr(text, '\n'), *name = line == NULL ? "张三" : line + 1;
    const int     base = complaint_prose_day_base(text);
    const int64_t day = complaint_prose_notice_day(text);
    require(complaint_prose_limit(text).amount_fen >= PLEADED_UNREAD);
    require(complaint_prose_months(text) >= PLEADED_UNREAD);
    require(base == 360 || base == 365 || base == PLEADED_UNREAD);
    require(day == PLEADED_UNREAD || date_is_real(date_of_days(day)));
    (void)complaint_prose_mentions_limit(text, name);
    (void)complaint_prose_heirship(text, name);
    return 0;
}
