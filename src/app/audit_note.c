#include "app/audit_note.h"

static _Thread_local struct audit_note *current_note;

void audit_note_use(struct audit_note *note)
{
    current_note = note;
}

void audit_note_account(const struct account *who)
{
    if (current_note == NULL || who->role == ROLE_NOBODY) return;
    audit_entry_set_account(&current_note->entry, who);
    current_note->is_identified = true;
}

void audit_note_claim(const struct account *claimed)
{
    if (current_note != NULL && !current_note->is_identified)
        audit_entry_set_account(&current_note->entry, claimed);
}

void audit_note_program(const char *name, enum role role)
{
    if (current_note == NULL) return;
    audit_copy_text(bytes_str(name), current_note->entry.by, sizeof current_note->entry.by);
    current_note->entry.role = role;
    current_note->is_identified = true;
}

void audit_note_admitted(void)
{
    if (current_note != NULL) current_note->is_admitted = true;
}

static void add_noted_thing(struct audit_note *note, const struct audit_thing *thing)
{
    const struct audit_thing *things = (const void *)note->things.p;
    const size_t              n = note->things.n / sizeof *thing;
    for (note->latest = n; note->latest > 0; note->latest--) {
        const struct audit_thing *known = &things[note->latest - 1];
        if (known->matter_id == thing->matter_id && known->refusal == NULL &&
            strcmp(known->number, thing->number) == 0)
            return;
    }
    if (buf_add(&note->things, (struct bytes){(const uint8_t *)thing, sizeof *thing}) == GZ_OK)
        note->latest = n + 1;
    else note->failure = GZ_MEMORY;
}

void audit_note_thing(struct bytes number)
{
    struct audit_thing thing = {0};
    if (current_note == NULL) return;
    audit_copy_text(number, thing.number, sizeof thing.number);
    add_noted_thing(current_note, &thing);
}

void audit_note_loan(int64_t matter_id)
{
    if (current_note == NULL) return;
    struct audit_thing thing = current_note->entry.thing;
    thing.matter_id = matter_id;
    current_note->latest = 0;
    if (!current_note->is_list) add_noted_thing(current_note, &thing);
}

void audit_note_certificate(int64_t matter_id)
{
    if (current_note != NULL && current_note->wants_certificates) audit_note_loan(matter_id);
}

void audit_note_refusal(const char *code)
{
    if (current_note == NULL || current_note->latest == 0) return;
    struct audit_thing *things = (void *)current_note->things.p;
    things[current_note->latest - 1].refusal = code;
    current_note->latest = 0;
}

void audit_note_forget_things(void)
{
    if (current_note != NULL) current_note->things.n = current_note->latest = 0;
}

void audit_note_reason(struct bytes remark)
{
    if (current_note != NULL) audit_entry_set_reason(&current_note->entry, remark);
}

void audit_note_count(size_t n)
{
    if (current_note == NULL) return;
    current_note->entry.has_count = true;
    current_note->entry.count = (int64_t)n;
}
