/* The headers that most sources from src/app on include. See meson.build in this folder. */
#include "store.h"

#include "app/bank.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/people/user_account.h"
