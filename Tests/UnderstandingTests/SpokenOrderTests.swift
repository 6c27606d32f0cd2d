import Testing
import Understanding
