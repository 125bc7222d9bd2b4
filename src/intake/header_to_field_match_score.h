/* Scores how likely a column header names a field. Banks name their columns in Chinese, in English
 * with abbreviations, in pinyin, or by pinyin initials. Pure. */
#pragma once
#include "intake/catalog.h"

enum header_match_score {
    NAME_NONE = 0,
    NAME_PARTIAL = 40,         /* The header contains a known name; longer names score more. */
    NAME_PINYIN_INITIALS = 70, /* Pinyin initials, such as HTBH for "contract number". */
    /* The header is a known synonym of the field's name. From this score up, the user need not
     * confirm the match. */
    NAME_SYNONYM = 90,
    NAME_EXACT = 100, /* The header equals the field's label or name. */
};
unsigned header_score_for_field(const struct kind *k, const struct kind_field *f,
                                struct bytes header);
/* Scores the header against further usual names of a field of that type, separated by spaces. */
unsigned header_score_among_names(const char *names, enum field_type type, struct bytes header);
/* Scores how likely the header names a column of unique row IDs: NAME_EXACT for a name such as
 * 事件编号 (event number), NAME_SYNONYM for a serial number such as 流水号. */
unsigned header_score_as_row_id(struct bytes header);
/* Returns true if a column with this header cannot hold unique row IDs, because the header names a
 * date, a time, or a customer, account or branch number. */
bool     header_is_unsuitable_for_row_id(struct bytes header);
/* Returns true if the header names an actual rather than a scheduled value, such as 实还本金
 * ("principal actually repaid"). */
bool     header_names_actual_not_scheduled_value(struct bytes header);
/* Returns true if the headers name the time and the date of the same event, such as TRAN_TM and
 * TRAN_DT. */
bool     headers_are_time_and_date_pair(struct bytes time_header, struct bytes date_header);
