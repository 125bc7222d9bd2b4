#include "app/litigation/settings/electronic_service.h"

#include <string.h>

#include "host/json_path.h"
#include "host/json_type_conversions.h"

enum gz_err electronic_service_mark_unsaid(json_t *holder)
{
    json_t *service = json_path_get(holder, "plaintiff/service");
    if (!json_is_object(service) || json_string_length(json_path_get(service, "e_service")) > 0)
        return GZ_OK;
    return json_put(service, "e_service", json_string(ELECTRONIC_SERVICE_UNSAID));
}

bool electronic_service_has_changed(const char *in_suit, const char *setting)
{
    return setting[0] != 0 && strcmp(setting, in_suit[0] == 0 ? "是" : in_suit) != 0;
}
