#include "app/litigation/import/zero_choice.h"

#include <string.h>

#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"
#include "litigation/loan_event.h"

enum { ROWS_MAX = 100000, CONTRACT_NO_BYTES_MAX = 256 };
#define UNREADABLE "余额为零的原因无法读取：请刷新页面后重新选择"

static const char *const meaning_names[ZERO_MEANINGS] = {"", "repaid", "written_off", "sold"};

enum zero_meaning zero_choice_meaning_of(struct bytes name)
{
    for (enum zero_meaning means = ZERO_REPAID; means < ZERO_MEANINGS; means++)
        if (bytes_equal_c_string(name, meaning_names[means])) return means;
    return ZERO_UNANSWERED;
}

static bool take_meaning(const json_t *choice, enum zero_meaning *out)
{
    const json_t *name = json_object_get(choice, "means");
    *out = zero_choice_meaning_of(json_string_bytes(name));
    return name == NULL ? json_is_object(choice) : *out != ZERO_UNANSWERED;
}

enum gz_err zero_choice_decode_all(const json_t *choices, struct memory_pool *pool,
                                   struct zero_choices *out, struct buf *why)
{
    const json_t *zeros = json_object_get(choices, "zeros"), *rows = json_object_get(zeros, "rows");
    if (zeros == NULL) return GZ_OK;
    if (!take_meaning(zeros, &out->of_file)) return refuse(why, GZ_MALFORMED, UNREADABLE);
    if (rows != NULL && (!json_is_array(rows) || json_array_size(rows) > ROWS_MAX))
        return refuse(why, GZ_MALFORMED, UNREADABLE);
    JSON_EACH(row, rows) {
        const struct bytes number = json_member_bytes(row, "contract_no");
        struct zero_choice choice;
        if (!take_meaning(row, &choice.means) || number.n == 0 || number.n > CONTRACT_NO_BYTES_MAX)
            return refuse(why, GZ_MALFORMED, UNREADABLE);
        choice.contract_no = pool_copy_string(pool, number);
        if (choice.means != ZERO_UNANSWERED) POOL_APPEND(pool, *out, &choice);
    }
    return pool_check_for_failed_allocation(pool);
}

json_t *zero_choice_encode_all(const struct zero_choices *choices)
{
    json_t *rows = json_array();
    POOL_EACH(row, *choices)
        json_array_append_new(rows, JSON_OBJECT_OF(PUT("contract_no", row->contract_no),
                                                   PUT("means", meaning_names[row->means])));
    return JSON_OBJECT_OF(
        PUT_IF(choices->of_file != ZERO_UNANSWERED, "means", meaning_names[choices->of_file]),
        PUT("rows", rows));
}

enum zero_meaning zero_choice_find(const struct zero_choices *choices, const char *contract_no)
{
    POOL_EACH(row, *choices)
        if (strcmp(row->contract_no, contract_no) == 0) return row->means;
    return choices->of_file;
}
