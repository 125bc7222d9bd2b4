/* How a suit has reached its court, or is on its way there. Every route leads to the same state,
 * so code asks the predicates below, and tests for a route only where routes differ. Pure. */
#pragma once
#include "litigation/court_filing_state.h"

enum suit_route {
    SUIT_ROUTE_NONE,
    SUIT_ROUTE_ONLINE,  /* through the courts' platform, or by a robot on a website */
    SUIT_ROUTE_BY_HAND, /* drafted here; at the counter, by post or on 人民法院在线服务 */
    SUIT_ROUTE_ENTERED, /* typed in or imported, without a complaint */
};
/* Whether a court has the suit, or the program is sending it. */
bool suit_route_is_taken(enum suit_route route);
/* Whether the court's steps are known only from staff's entries. */
bool suit_route_is_told_by_staff(enum suit_route route);
/* Whether a suit that the court has in this state must stay as it is. Only what the court has given
 * back, for a supplement or for good, is drafted again. */
bool suit_route_state_fixes_version(enum court_filing_state state);
