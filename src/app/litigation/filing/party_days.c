#include "app/litigation/filing/party_days.h"

#include <string.h>

#include "app/litigation/deadline/deadline_rows.h"
#include "app/litigation/history/docket_events.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_object_of.h"

#define HIS_KEY "his/"

/* His places are those of the last roll; a number is his in the earlier ones too. */
static bool is_his_number(const struct held_suit *held, uint64_t his, const char *number)
{
    const struct held_roll *last = held_suit_roll(held, NULL);
    for (size_t i = 0; i < last->n && i < PARTY_PLACE_MAX; i++)
        if ((his >> (i + 1) & 1) != 0 && strcmp(last->all[i].id_number, number) == 0) return true;
    return false;
}

static enum gz_err give_keys(struct held_suit *held, uint64_t his)
{
    POOL_EACH(roll, held->rolls) {
        POOL_EACH(p, *roll) {
            DEFER(wiped_buf_fini) struct buf key = {0};
            if (p->role != HELD_DEFENDANT) continue;
            TRY(buf_add_all(&key, is_his_number(held, his, p->id_number) ? HIS_KEY : "other/",
                            p->id_number));
            p->key = pool_text(&held->pool, buf_bytes(&key));
        }
    }
    return pool_check(&held->pool);
}

/* Once something is decided there is no complaint to answer any more, whatever days are left. */
static bool is_for_him(const struct last_day *row, enum party_stage stage)
{
    if (row->code == LAST_DAY_PERFORM) return stage != PARTY_DROPPED;
    if (!bytes_starts(bytes_str(row->party), BYTES_LIT(HIS_KEY))) return false;
    return stage <= PARTY_HEARD || row->code == LAST_DAY_APPEAL ||
           row->code == LAST_DAY_APPEAL_ANSWER;
}

/* LAW 民事诉讼法#130: an answer waives the challenge. Both periods run together, so he has answered
 * if only the one for the challenge is left. */
static bool is_waived(const struct deadline_rows *rows, const struct last_day *row)
{
    POOL_EACH(other, *rows)
        if (other->code == LAST_DAY_ANSWER && strcmp(other->party, row->party) == 0) return false;
    return row->code == LAST_DAY_JURISDICTION;
}

enum gz_err party_days_of(struct held_suit *held, uint64_t his, enum party_stage stage,
                          struct date today, json_t **out)
{
    DEFER(loan_history_free) struct loan_history  *course = loan_history_new();
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    DEFER(json_unref) json_t                      *days = json_array();
    bool                                           is_told[LAST_DAY_CODES] = {0};
    TRY(give_keys(held, his));
    TRY(course == NULL ? GZ_MEMORY : docket_events_add_held(held, COURSE_FOR_PARTY, course));
    TRY(deadline_rows_of(course, today, NULL, &rows));
    POOL_EACH(row, rows) {
        if (!is_for_him(row, stage) || is_waived(&rows, row) || is_told[row->code]) continue;
        is_told[row->code] = true;
        json_t *day = JSON_OBJECT_OF(PUT("code", row->words->code),
                                     PUT("last", json_of_date_or_null(row->last)),
                                     PUT("is_provisional", row->is_provisional));
        TRY(json_append(days, day));
    }
    *out = json_incref(days);
    return days == NULL ? GZ_MEMORY : GZ_OK;
}
