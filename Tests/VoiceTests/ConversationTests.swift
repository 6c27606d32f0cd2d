import Testing
import Voice
