/* Whether the bank consents to electronic service (电子送达). A setting says 是 or 否, or is
 * absent. A suit always says one of three things, because a suit without the member was drafted by
 * a release that always consented, and its sealed papers must stay as they are. LAW 民事诉讼法#90
 */
#pragma once
#include <jansson.h>

#include "base/err.h"

#define ELECTRONIC_SERVICE_PATH   "plaintiff/service/e_service"
#define ELECTRONIC_SERVICE_UNSAID "未表态"

/* Marks the "plaintiff" of `holder`, which was copied from the settings, if they do not say. */
enum gz_err electronic_service_mark_unsaid(json_t *holder);
/* Whether today's setting says something else than the suit's papers do. Either text may be "". */
bool        electronic_service_has_changed(const char *in_suit, const char *setting);
