#include "app/audit_note.h"

static thread_local struct request_details_for_audit_log *current_note;

void audit_note_set_for_current_thread(struct request_details_for_audit_log *note)
{
    current_note = note;
}

void audit_note_set_account(const struct account *who)
{
    if (current_note == NULL || who->role == ROLE_NOBODY) return;
    audit_entry_set_account(&current_note->entry, who);
    current_note->is_identified = true;
}

void audit_note_set_account_before_sign_in(const struct account *claimed)
{
    if (current_note != NULL && !current_note->is_identified)
        audit_entry_set_account(&current_note->entry, claimed);
}

void audit_note_program(const char *name, enum role role)
{
    if (current_note == NULL) return;
    audit_copy_text(bytes_str(name), current_note->entry.actor, sizeof current_note->entry.actor);
    current_note->entry.role = role;
    current_note->is_identified = true;
}

void audit_note_mark_access_granted(void)
{
    if (current_note != NULL) current_note->is_access_granted = true;
}

/* Returns whether a and b identify the same object in the audit log. Their suit references and
 * filing IDs are compared only if both have them. */
static bool is_same_audit_object(const struct audit_object *a, const struct audit_object *b)
{
    return a->matter_id == b->matter_id && strcmp(a->number, b->number) == 0 &&
           (a->suit[0] == 0 || b->suit[0] == 0 || strcmp(a->suit, b->suit) == 0) &&
           (a->filing_id == 0 || b->filing_id == 0 || a->filing_id == b->filing_id);
}

static void add_audit_object(struct request_details_for_audit_log *note,
                             const struct audit_object            *object)
{
    struct audit_object *objects = (void *)note->objects.p;
    const size_t         n = note->objects.n / sizeof *object;
    for (note->latest = n; note->latest > 0; note->latest--) {
        struct audit_object *known = &objects[note->latest - 1];
        if (known->refusal != NULL || !is_same_audit_object(known, object)) continue;
        if (known->suit[0] == 0) memcpy(known->suit, object->suit, sizeof known->suit);
        if (known->filing_id == 0) known->filing_id = object->filing_id;
        return;
    }
    if (buf_add(&note->objects, (struct bytes){(const uint8_t *)object, sizeof *object}) == GZ_OK)
        note->latest = n + 1;
    else note->failure = GZ_MEMORY;
}

void audit_note_add_accessed_object(struct bytes number)
{
    struct audit_object object = {0};
    if (current_note == NULL) return;
    audit_copy_text(number, object.number, sizeof object.number);
    add_audit_object(current_note, &object);
}

void audit_note_loan(int64_t matter_id)
{
    if (current_note == NULL) return;
    struct audit_object object = current_note->entry.object;
    object.matter_id = matter_id;
    memcpy(object.suit, current_note->next_suit, sizeof object.suit);
    current_note->next_suit[0] = 0;
    current_note->latest = 0;
    if (!current_note->is_list) add_audit_object(current_note, &object);
}

void audit_note_set_suit_for_next_loan(struct bytes reference)
{
    if (current_note != NULL)
        audit_copy_text(reference, current_note->next_suit, sizeof current_note->next_suit);
}

void audit_note_add_accessed_filing(const char *reference, int64_t id)
{
    struct audit_object object = {.filing_id = id};
    if (current_note == NULL) return;
    audit_copy_text(bytes_str(reference), object.number, sizeof object.number);
    add_audit_object(current_note, &object);
}

void audit_note_certificate(int64_t matter_id)
{
    if (current_note != NULL && current_note->wants_certificates) audit_note_loan(matter_id);
}

void audit_note_mark_last_object_refused(const char *error_code)
{
    if (current_note == NULL || current_note->latest == 0) return;
    struct audit_object *objects = (void *)current_note->objects.p;
    objects[current_note->latest - 1].refusal = error_code;
    current_note->latest = 0;
}

void audit_note_clear_accessed_objects(void)
{
    if (current_note != NULL) current_note->objects.n = current_note->latest = 0;
}

void audit_note_set_reason(struct bytes remark)
{
    if (current_note != NULL) audit_entry_set_reason(&current_note->entry, remark);
}

void audit_note_set_item_description(const char *label)
{
    if (current_note == NULL) return;
    audit_copy_text(bytes_str(label), current_note->entry.item_label,
                    sizeof current_note->entry.item_label);
}

void audit_note_set_number_of_items_listed(size_t item_count)
{
    if (current_note == NULL) return;
    current_note->entry.has_count = true;
    current_note->entry.count = (int64_t)item_count;
}
