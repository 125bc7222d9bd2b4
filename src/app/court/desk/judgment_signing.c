#include "app/court/desk/judgment_signing.h"

#include "host/json_type_conversions.h"

enum { CLERK_NAME_MAX = 30, ATTENDEES_MAX = 500 };

enum gz_err judgment_signing_read(const json_t *body, struct date today,
                                  struct judgment_signing *out, struct buf *why)
{
    static const struct form_field fields[] = {
        {"on", "判决日期", .type = TYPED_DAY},
        {"clerk", "书记员", TYPED_TEXT, .max = CLERK_NAME_MAX},
        {"attendees", "到庭人员", TYPED_LINES, true, .max = ATTENDEES_MAX * CLERK_NAME_MAX,
         .lines_max = ATTENDEES_MAX},
        {0}};
    out->form = (struct form){.body = body, .today = today};
    TRY(form_read(&out->form, fields, why));
    out->on = json_member_date(out->form.values, "on");
    out->clerk = json_member_str(out->form.values, "clerk");
    out->attendees = json_object_get(out->form.values, "attendees");
    out->sits_alone = json_member_bool(body, "sits_alone");
    return GZ_OK;
}

void judgment_signing_fini(struct judgment_signing *s)
{
    form_fini(&s->form);
}

bool judgment_signing_names_attendee(const struct judgment_signing *s, struct bytes name)
{
    if (s == NULL) return false;
    JSON_EACH(one, s->attendees)
        if (bytes_eq(json_string_bytes(one), name)) return true;
    return false;
}
