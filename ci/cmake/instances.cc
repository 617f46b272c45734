#define CHAMBER_INSTANCE template class
#include "ci/cmake/instances.h"
