#include "app/litigation/settings/bank_particulars.h"

#include "app/litigation/settings/electronic_service.h"
#include "app/litigation/settings/suit_settings_form.h"
#include "host/host.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

void bank_particulars_fini(struct bank_particulars *p)
{
    json_decref(p->plaintiff);
}

static bool is_field_at(const struct settings_form_field_definition *f, const char *path)
{
    return bytes_starts(bytes_str(f->path), bytes_str(path));
}

static bool has_changed(const struct settings_form_field_definition *f, const char *filed,
                        const char *now)
{
    return is_field_at(f, ELECTRONIC_SERVICE_PATH) ? electronic_service_has_changed(filed, now)
                                                   : strcmp(filed, now) != 0;
}

struct bank_particulars bank_particulars_read(const json_t *settings, const struct loan_facts *f,
                                              const json_t *suit)
{
    static const char *const  forms[] = {"lender", "head", "service", "agents"};
    struct bank_particulars   p = {0};
    DEFER(json_unref) json_t *now = json_deep_copy(suit_settings_for_branch(settings, f));
    DEFER(json_unref) json_t *own = json_deep_copy(suit_settings_for_loan(settings, f));
    (void)json_object_update_recursive(now, own);
    for (size_t i = 0; i < COUNT_OF(forms); i++)
        if (setting_form_is_incomplete(setting_form_named(forms[i]), now, clock_now())) return p;
    for (const struct settings_form_field_definition *s = setting_fields;
         s < setting_fields + setting_fields_n; s++) {
        const char *filed = setting_value_as_text(s, suit);
        if (!is_field_at(s, "plaintiff/") || !has_changed(s, filed, setting_value_as_text(s, now)))
            continue;
        const bool is_name = filed[0] != 0 && is_field_at(s, "plaintiff/name");
        if ((filed[0] != 0 && s->type == SETTING_CREDIT_CODE) ||
            (is_name && json_path_set(now, s->path, json_string(filed)) != GZ_OK))
            return (struct bank_particulars){0};
        p.is_renamed |= is_name;
        p.is_changed |= !is_name;
    }
    p.plaintiff = json_incref(json_object_get(now, "plaintiff"));
    return p;
}

bool bank_particulars_name_person(const json_t *holder, const char *person)
{
    JSON_EACH(agent, json_path_get(holder, "plaintiff/agents"))
        if (json_member_is(agent, "name", person)) return true;
    return bytes_eq(json_string_bytes(json_path_get(holder, "plaintiff/service/receiver")),
                    bytes_str(person));
}
