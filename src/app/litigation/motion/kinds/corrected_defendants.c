#include "app/litigation/motion/kinds/corrected_defendants.h"

#include <string.h>

#include "app/litigation/history/state/loan_party_lookup.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

struct corrected_defendant {
    const struct party_in_history *party;
    const char                    *new_number; /* NULL: the court has his present one */
};

static struct bytes filed_number_of(const json_t *participant)
{
    return json_member_bytes(participant, "id_number");
}

const char *corrected_defendants_key(const struct motion_builder *d, const json_t *participant)
{
    return party_key_by_number_or_name(d->context->history, filed_number_of(participant),
                                       json_member_bytes(participant, "name"));
}

/* A number that the bank never had is the court's own correction, and stays. */
static struct corrected_defendant compare_with_party(const struct motion_builder *d,
                                                     const json_t                *defendant)
{
    const struct loan_history *h = d->context->history;
    const struct bytes         filed = filed_number_of(defendant);
    const char                *key = corrected_defendants_key(d, defendant);
    struct corrected_defendant c = {loan_history_party_by_key(h, key == NULL ? "" : key), NULL};
    if (!d->file.lacks_complaint && c.party->number != NULL &&
        loan_history_find_party_key(h, filed) != NULL &&
        !id_numbers_match(filed, bytes_str(c.party->number)))
        c.new_number = c.party->number;
    return c;
}

void corrected_defendants_apply(const struct motion_builder *d, json_t *defendants)
{
    for (size_t i = json_array_size(defendants); i-- > 0;) {
        json_t                          *defendant = json_array_get(defendants, i);
        const struct corrected_defendant c = compare_with_party(d, defendant);
        if (c.new_number != NULL) json_member_set(defendant, "id_number", bytes_str(c.new_number));
        if (c.party->is_mistaken) json_array_remove(defendants, i);
    }
}

static const char *last_digits_of(const char *number)
{
    enum { SHOWN = 4 };
    const size_t n = strlen(number);
    return n > SHOWN && text_is_plain(bytes_str(number)) ? number + n - SHOWN : number;
}

json_t *corrected_defendants_describe(const struct motion_builder *d)
{
    json_t *warnings = json_array();
    JSON_EACH(defendant, json_object_get(d->file.parties, "defendants")) {
        const struct corrected_defendant c = compare_with_party(d, defendant);
        if (c.party->is_mistaken)
            json_array_append_new(
                warnings,
                json_sprintf("%s已标为录入有误，不列为对方当事人，但法院登记的被告中仍有此人："
                             "尚未裁判的，请申请撤回对其的起诉。",
                             c.party->label));
        else if (c.new_number != NULL)
            json_array_append_new(warnings,
                                  json_sprintf("%s的号码已更正（尾号%s），与法院登记的不同："
                                               "请向法院说明；裁判文书有误的，请申请补正。",
                                               c.party->label, last_digits_of(c.new_number)));
    }
    return warnings;
}
