#include "app/litigation/settings/lacking_settings.h"

#include "app/litigation/settings/suit_settings_form.h"
#include "app/settings_rows.h"
#include "host/json_type_conversions.h"

bool lacking_settings_is_blank(const json_t *settings, const struct settings_form_definition *form)
{
    JSON_EACH(row, json_object_get(settings, form->list_key))
        if (setting_form_is_given(form, row)) return false;
    return true;
}

bool lacking_settings_include(const json_t *settings, const struct settings_form_definition *form)
{
    if (!form->is_needed) return false;
    /* A bank whose rows name their lender was set up before it could give a name of its own. */
    if (form == setting_form_named(SETTING_BANK_FORM))
        return settings_lender_of_unit(settings, BYTES_LIT("")).n == 0;
    return lacking_settings_is_blank(settings, form);
}

enum gz_err lacking_settings_describe(const json_t *settings, struct buf *out)
{
    const size_t before = out->n;
    for (const struct settings_form_definition *f = setting_forms;
         f < setting_forms + setting_forms_n; f++)
        if (lacking_settings_include(settings, f))
            TRY(buf_add_all(out, out->n == before ? "" : "、",
                            strcmp(f->list_key, "texts") == 0 ? "合同" : "", f->name));
    return GZ_OK;
}
