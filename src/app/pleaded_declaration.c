#include "app/pleaded_declaration.h"

#include <stdio.h>
#include <string.h>

#include "host/json_member.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"
#include "litigation/award_elements.h"

static int64_t read_service_day(const char *sentences)
{
    const char *at = strstr(sentences, "起诉状副本已于");
    char        year[5], month[3], day[3], text[16];
    int         end = 0;
    if (at == NULL ||
        sscanf(at, "起诉状副本已于%4[0-9]年%2[0-9]月%2[0-9]日送达%n", year, month, day, &end) !=
            3 ||
        end == 0)
        return -1;
    (void)snprintf(text, sizeof text, "%s-%s%s-%s%s", year, month[1] == 0 ? "0" : "", month,
                   day[1] == 0 ? "0" : "", day);
    return award_elements_decode(AWARD_ELEMENT_SERVICE_DAY, bytes_str(text));
}

/* Returns -1 if the filing lacks the element. */
static int64_t read_element(const json_t *elements, enum award_element e)
{
    return award_elements_decode(e, json_member_bytes(elements, award_elements_name(e)));
}

struct pleaded_declaration pleaded_declaration_read(const json_t *elements)
{
    if (!json_member_is(elements, "early_maturity", "是")) return (struct pleaded_declaration){0};
    const char   *sentences = json_member_str(elements, "interest_method");
    const int64_t is_made = read_element(elements, AWARD_ELEMENT_DUE_BY_COMPLAINT);
    int64_t       day = read_element(elements, AWARD_ELEMENT_SERVICE_DAY);
    if (day < 0) day = read_service_day(sentences);
    return (struct pleaded_declaration){is_made < 0 ? strstr(sentences, "以本起诉状宣布") != NULL
                                                    : is_made == 1,
                                        day < 0 ? (struct date){0} : date_of_days(day)};
}

struct identifier_list pleaded_declaration_list_notes(const json_t *suit, struct memory_pool *pool)
{
    struct identifier_list numbers = {0};
    const json_t          *terms = json_path_get(suit, "claim/notes");
    size_t                 i = 0;
    JSON_EACH(note, json_object_get(suit, "notes")) {
        const bool was_served = json_member_date(json_array_get(terms, i++), "accelerated_on").year;
        if (was_served || !json_member_bool(note, "due_by_complaint")) continue;
        const struct bytes no = bytes_str(pool_copy_string(pool, json_member_bytes(note, "no")));
        POOL_APPEND(pool, numbers, &no);
    }
    return numbers;
}

/* A service keeps its effect if the defendant is dropped afterwards. */
static bool counts_as_debtor(const struct declaration_addressee *one)
{
    return one->is_debtor && (one->is_party || one->served_day != 0);
}

/* Whether all debtors whom the complaint names had been served by this day. */
static bool had_fallen_due(struct declaration_addressees list, int32_t day)
{
    bool has_debtor = false;
    POOL_EACH(one, list) {
        if (!one->is_debtor || one->joined_day != 0) continue;
        if (one->served_day == 0 || one->served_day > day) return false;
        has_debtor = true;
    }
    return has_debtor;
}

/* If no defendant is known to be a debtor, any of them may have succeeded the borrower. */
bool pleaded_declaration_must_reach(struct declaration_addressees       list,
                                    const struct declaration_addressee *one)
{
    if (one->joined_day != 0 && had_fallen_due(list, one->joined_day)) return false;
    POOL_EACH(other, list)
        if (counts_as_debtor(other)) return counts_as_debtor(one);
    return one->is_party;
}

struct date pleaded_declaration_service_day(struct declaration_addressees list)
{
    int32_t last = 0;
    POOL_EACH(one, list) {
        if (!pleaded_declaration_must_reach(list, one)) continue;
        if (one->served_day == 0) return (struct date){0};
        if (one->served_day > last) last = one->served_day;
    }
    return last == 0 ? (struct date){0} : date_of_days(last);
}
