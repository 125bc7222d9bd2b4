#include "app/litigation/motion/kinds/defendant_contact_changes.h"

#include "app/case_participant_roster.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

#define NOW_IS "变更为："

static const char *remarks_field_of_filed_complaint(const struct court_case_file *file)
{
    return json_member_str(json_object_get(file->claim, "elements"), "other_facts");
}

/* Appends a changed contact detail to the list, and takes ownership of its label `label`. Returns
 * the new item (borrowed), or NULL if the value is unchanged or was only deleted. */
static json_t *add_contact_change(json_t *list, json_t *label, struct bytes before,
                                  struct bytes after)
{
    DEFER(json_unref) json_t *change = json_pack("{s:o}", "text", label);
    if (after.n == 0 || bytes_eq(before, after)) return NULL;
    json_member_set(change, "before", before);
    json_member_set(change, "after", after);
    return json_array_append(list, change) == 0 ? change : NULL;
}

static void add_participant_changes(json_t *list, const json_t *before, const json_t *now,
                                    const json_t *label)
{
    static const char *const members[][2] = {{"address", "住所"}, {"phone", "联系电话"}};
    if (!json_member_is(now, "role", "defendant") ||
        !id_numbers_match(json_member_bytes(before, "id_number"),
                          json_member_bytes(now, "id_number")))
        return;
    for (size_t i = 0; i < COUNT_OF(members); i++)
        (void)add_contact_change(
            list, json_sprintf("%s的%s", json_string_value(label), members[i][1]),
            json_member_bytes(before, members[i][0]), json_member_bytes(now, members[i][0]));
}

/* Returns the last address for service that an amendment has added to the complaint's remarks;
 * empty if there is none. */
static struct bytes last_service_address_reported_to_court(const struct court_case_file *file,
                                                           const char                   *label)
{
    DEFER(json_unref) json_t *prefix = json_sprintf("%s" NOW_IS, label);
    const char               *last = NULL;
    for (const char *at = remarks_field_of_filed_complaint(file);
         (at = strstr(at, json_string_value(prefix))) != NULL;)
        last = at += json_string_length(prefix);
    return last == NULL ? (struct bytes){0}
                        : (struct bytes){(const uint8_t *)last, strcspn(last, "\n")};
}

static void add_service_address_change(json_t *list, const struct court_case_file *file,
                                       const json_t                *defendant,
                                       struct party_namesake_suffix namesake_suffix)
{
    json_t *label = json_sprintf("%s%s的送达地址", defendant_name(defendant), namesake_suffix.text);
    struct bytes before = last_service_address_reported_to_court(file, json_string_value(label));
    JSON_EACH(sent, json_object_get(file->sent, "defendants"))
        if (before.n == 0 &&
            strcmp(defendant_id_number_or_name(sent), defendant_id_number_or_name(defendant)) == 0)
            before = json_member_bytes(sent, "service_address");
    const struct bytes after = json_member_bytes(defendant, "service_address");
    /* A suit rebuilt from the court's data has no "service_address" field. The address counts as
     * unchanged if the filed complaint's remarks contain it. */
    if (before.n == 0 && strstr(remarks_field_of_filed_complaint(file),
                                json_member_str(defendant, "service_address")))
        before = after;
    json_object_set_new(add_contact_change(list, label, before, after), "is_of_service",
                        json_true());
}

json_t *defendant_contact_changes_find(const struct court_case_file *file, const json_t *suit,
                                       const json_t *filing_json)
{
    json_t       *list = json_array();
    const json_t *participant_list = json_object_get(filing_json, "participants");
    const json_t *defendants = json_object_get(suit, "defendants");
    JSON_EACH(now, participant_list) {
        DEFER(json_unref) json_t *label = case_participant_display_name(participant_list, now);
        JSON_EACH(before, json_object_get(file->claim, "participants"))
            if (label != NULL) add_participant_changes(list, before, now, label);
    }
    JSON_EACH(now, defendants)
        add_service_address_change(list, file, now,
                                   defendant_disambiguating_suffix(defendants, now));
    return list;
}

enum gz_err add_address_changes_to_remarks(const struct court_case_file *file,
                                           const json_t *contact_changes, json_t *elements)
{
    DEFER(wiped_buf_fini) struct buf remarks = {0};
    TRY(buf_add_str(&remarks, remarks_field_of_filed_complaint(file)));
    JSON_EACH(change, contact_changes)
        if (json_object_get(change, "is_of_service") != NULL)
            TRY(buf_add_all(&remarks, remarks.n > 0 ? "\n被告" : "被告",
                            json_member_str(change, "text"), NOW_IS,
                            json_member_str(change, "after")));
    json_object_del(elements, "other_facts");
    json_member_set(elements, "other_facts", buf_bytes(&remarks));
    return GZ_OK;
}
