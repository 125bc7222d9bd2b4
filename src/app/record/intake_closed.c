#include "app/record/intake_closed.h"

static _Atomic bool has_service_ended;

void stop_accepting_records_permanently(void)
{
    has_service_ended = true;
}

bool intake_is_closed(void)
{
    return has_service_ended;
}
