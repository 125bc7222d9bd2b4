#include "litigation/case/suit_route.h"

bool suit_route_is_taken(enum suit_route route)
{
    return route != SUIT_ROUTE_NONE;
}

bool suit_route_is_told_by_staff(enum suit_route route)
{
    switch (route) {
    case SUIT_ROUTE_NONE:
    case SUIT_ROUTE_ONLINE: return false;
    case SUIT_ROUTE_BY_HAND:
    case SUIT_ROUTE_ENTERED: return true;
    }
    return false;
}

bool suit_route_state_fixes_version(enum court_filing_state state)
{
    switch (state) {
    case COURT_SUPPLEMENT_DUE:
    case COURT_RETURNED:
    case COURT_REFUSED:
    case COURT_WITHDRAWN:
    case COURT_DEEMED_WITHDRAWN: return false;
    case COURT_RECEIVED:
    case COURT_ACCEPTED:
    case COURT_CONCLUDED: return true;
    }
    return true; /* The court has reported a state that this release does not know. */
}
